<script setup lang="ts">
/** Records an ID check before reviews begin, so that the nominee need not come again. Later, the review records it. */
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import ChangeProblem from './ChangeProblem.vue';
import type { OpenNomination } from './nominations.ts';
import { sendIdentity } from './requests.ts';
import { TEXTS } from './words.ts';

const { path, version, reload } = defineProps<OpenNomination>();
const [record, { sending, problem }] = useAction(async () => {
  await sendIdentity(path, version);
  await reload();
});
</script>

<template>
  <footer>
    <ChangeProblem :problem="problem" @stale="reload" />
    <p class="grow"><b>{{ t(TEXTS.reviewLater) }}</b></p>
    <button type="button" class="button main" :disabled="sending" @click="record">{{ t(TEXTS.recordIdCheck) }}</button>
  </footer>
</template>
