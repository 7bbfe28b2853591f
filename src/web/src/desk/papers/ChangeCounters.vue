<script setup lang="ts">
/** Discards the submitted totals, so that a different pair can make the count. */
import { ref } from 'vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { usePollPath } from '../parts/place.ts';
import { TEXTS } from './counter-words.ts';

const emit = defineEmits<{ done: [] }>();

const params = { path: usePollPath() };

const reason = ref('');
const [restartCount, { sending, problem, wrong }] = useAction(async () => {
  await api.POST('/api/v1/communities/{community}/polls/{poll}/papers/begin-anew', {
    params,
    body: { reason: reason.value },
  });
  emit('done');
});
</script>

<template>
  <FoldPart :title="t(TEXTS.change)">
    <form @submit.prevent="restartCount">
      <p>{{ t(TEXTS.changeHow) }}</p>
      <TextField v-model="reason" :label="t(TEXTS.reason)" :wrong="wrong['reason']" />
      <FormProblem :problem="problem" />
      <button type="submit" class="button danger" :disabled="sending">{{ t(TEXTS.restart) }}</button>
    </form>
  </FoldPart>
</template>
