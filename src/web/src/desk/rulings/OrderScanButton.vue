<script setup lang="ts">
/** Downloads the scan of a court's or authority's order. */
import FormProblem from '../../base/parts/FormProblem.vue';
import { saveBytes } from '../../base/save.ts';
import { t } from '../../i18n/index.ts';
import type { Ruling } from '../../public/result/shape.ts';
import { useAction } from '../action.ts';
import { download } from '../client.ts';
import { labelled } from '../words.ts';
import { TEXTS } from './words.ts';

const { community, poll, ruling } = defineProps<{ community: string; poll: string; ruling: Ruling }>();
const [save, { sending, problem }] = useAction(async () => {
  const file = await download(`/api/v1/communities/${community}/polls/${poll}/rulings/${ruling.number}/scan`);
  saveBytes(file, `order-${ruling.number}.${file.type.split('/')[1]}`);
});
</script>

<template>
  <button type="button" class="button" :disabled="sending" @click="save">
    {{ t(labelled(TEXTS.viewOrder, ruling.order?.number ?? '')) }}
  </button>
  <FormProblem :problem="problem" />
</template>
