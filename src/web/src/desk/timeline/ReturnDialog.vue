<script setup lang="ts">
/** Returns a poll to an earlier stage or cancels it. The reason is published in both cases. */
import { computed, ref } from 'vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import FormDialog from '../parts/FormDialog.vue';
import { DESK_TEXTS, STATES } from '../words.ts';
import type { Progress } from './progress.ts';
import { TEXTS } from './words.ts';

type EarlierState = 'draft' | 'roll_published' | 'nominating';

const { progress, earlier } = defineProps<{
  progress: Progress;
  /** The states that the poll can return to. An empty list makes this a cancellation dialog. */
  earlier: readonly EarlierState[];
  answersPetition: boolean;
}>();
const { community, id: poll } = progress.poll;
const to = ref<EarlierState | ''>(earlier.length === 1 ? (earlier[0] ?? '') : '');
const reason = ref('');
const isCancelling = computed(() => earlier.length === 0);
const choices = computed(() => earlier.map((value) => ({ value, name: t(STATES[value]) })));

async function submit(): Promise<void> {
  const params = { path: { community, poll }, header: { 'If-Match': progress.version } };
  if (isCancelling.value)
    await api.POST('/api/v1/communities/{community}/polls/{poll}/cancel', { params, body: { reason: reason.value } });
  else if (to.value)
    await api.POST('/api/v1/communities/{community}/polls/{poll}/go-back', {
      params,
      body: { to: to.value, reason: reason.value },
    });
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong, problem }"
    :heading="t(isCancelling ? TEXTS.cancel : TEXTS.back)"
    danger
    :close-label="t(DESK_TEXTS.back)"
    :submit="submit"
  >
    <p v-if="problem?.code === 'ruling_needed'">
      <RouterLink :to="linkTo('result', community, poll)">{{ t(TEXTS.cancelByRuling) }}</RouterLink>
    </p>
    <p v-if="isCancelling" class="panel warn">{{ t(TEXTS.cancelNote) }}</p>
    <ChoiceField v-else v-model="to" :label="t(TEXTS.backTo)" :choices="choices" />
    <p v-if="isCancelling && answersPetition">{{ t(TEXTS.cancelPetitionNote) }}</p>
    <TextField
      v-model="reason"
      :label="t(isCancelling ? TEXTS.cancelWhy : TEXTS.backWhy)"
      :lines="3"
      :most="1000"
      :wrong="wrong['reason']"
    />
  </FormDialog>
</template>
