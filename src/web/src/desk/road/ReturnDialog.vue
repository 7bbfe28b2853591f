<script setup lang="ts">
/** Returns a poll to an earlier stage or cancels it. The reason is published in both cases. */
import { computed, ref } from 'vue';
import { say } from '../../base/lang.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import TextField from '../../base/parts/TextField.vue';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import FormDialog from '../parts/FormDialog.vue';
import { STATES, W } from '../words.ts';
import { T } from './words.ts';

type EarlierState = 'draft' | 'roll_published' | 'nominating';

const { community, poll, version, earlier } = defineProps<{
  community: string;
  poll: string;
  version: string;
  /** The states that the poll can return to. An empty list makes this a cancellation dialog. */
  earlier: readonly EarlierState[];
  answersPetition: boolean;
}>();
const emit = defineEmits<{ close: []; done: [] }>();
const to = ref<EarlierState | ''>(earlier.length === 1 ? (earlier[0] ?? '') : '');
const reason = ref('');
const isCancelling = computed(() => earlier.length === 0);
const choices = computed(() => earlier.map((value) => ({ value, name: say(STATES[value]) })));

async function submit(): Promise<void> {
  const params = { path: { community, poll }, header: { 'If-Match': version } };
  if (isCancelling.value)
    await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/cancel', { params, body: { reason: reason.value } }),
    );
  else if (to.value)
    await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/go-back', {
        params,
        body: { to: to.value, reason: reason.value },
      }),
    );
  emit('done');
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong, problem }"
    :heading="say(isCancelling ? T.cancel : T.back)"
    :button="say(isCancelling ? T.cancel : T.back)"
    danger
    :close-label="say(W.back)"
    :submit="submit"
    @close="$emit('close')"
  >
    <p v-if="problem?.code === 'ruling_needed'"
      ><RouterLink :to="linkTo('result', community, poll)">{{ say(T.cancelByRuling) }}</RouterLink></p
    >
    <p v-if="isCancelling" class="panel warn">{{ say(T.cancelNote) }}</p>
    <ChoiceField v-else v-model="to" :label="say(T.backTo)" :choices="choices" />
    <p v-if="isCancelling && answersPetition">{{ say(T.cancelPetitionNote) }}</p>
    <TextField
      v-model="reason"
      :label="say(isCancelling ? T.cancelWhy : T.backWhy)"
      :lines="3"
      :most="1000"
      :wrong="wrong['reason'] ?? ''"
    />
  </FormDialog>
</template>
