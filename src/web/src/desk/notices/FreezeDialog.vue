<script setup lang="ts">
/** Asks for confirmation before finalising a notice. It shows the full text and warns that it cannot be changed. */
import { Stamp } from 'lucide';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import type { Versioned } from '../client.ts';
import { namesPreparatoryGroup } from '../next-vote/leftovers.ts';
import FormDialog from '../parts/FormDialog.vue';
import NoticeText from '../parts/NoticeText.vue';
import { listLikelyMistakes } from './doubts.ts';
import { freeze } from './freeze.ts';
import { listWarnings } from './known.ts';
import { TEXTS } from './words.ts';

const { path, own } = defineProps<{
  path: { community: string; poll: string; notice: string };
  own: Versioned<Schema<'Notice'>>;
  convener: string;
}>();
defineEmits<{ close: []; done: [] }>();

async function confirm(): Promise<void> {
  await freeze(path, own.version);
}
</script>

<template>
  <FormDialog
    :heading="t(TEXTS.freeze)"
    :hint="t(TEXTS.freezePublic)"
    :icon="Stamp"
    :submit="confirm"
    :button="t(TEXTS.freeze)"
    :close-label="t(TEXTS.freezeBack)"
    @done="$emit('done')"
    @close="$emit('close')"
  >
    <p class="panel warn"><strong>{{ t(TEXTS.freezeForever) }}</strong></p>
    <p v-for="warning in listWarnings(own.value)" :key="warning" class="panel warn">{{ warning }}</p>
    <p v-for="doubt in listLikelyMistakes(own.value.parts)" :key="doubt.en" class="panel warn">{{ t(doubt) }}</p>
    <p v-if="own.value.kind === 'group_formed'" class="panel">{{ t(TEXTS.checkGroup) }}</p>
    <p v-else-if="namesPreparatoryGroup({ convener, contact: own.value.parts })" class="panel warn">
      {{ t(TEXTS.staleContact) }}
    </p>
    <p>{{ t(TEXTS.freezeRead) }}</p>
    <NoticeText :kind="own.value.kind" :parts="own.value.parts" :relayed-by="own.value.relayed_by" />
  </FormDialog>
</template>
