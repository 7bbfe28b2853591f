<script setup lang="ts">
/** A second person decides whether a change of owners applies to a poll that has been announced. */
import { computed } from 'vue';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { useCommunity } from '../parts/place.ts';
import { labelled } from '../words.ts';
import { loadWork } from '../work.ts';
import { REMOVAL_TEXTS, TEXTS } from './words.ts';

type Verdict = Schema<'SecondVerdict'>;

const { subject, review } = defineProps<{
  subject: { claim: string } | { poll: string; change: string };
  review: Schema<'SecondReview'>;
}>();
const emit = defineEmits<{ reviewed: [state: 'approved' | 'declined'] }>();

const { community, isEditor } = useCommunity();

const { sending, problem, key, send } = useForm();
const texts = computed<typeof TEXTS>(() => (review.removed?.length && !review.added?.length ? REMOVAL_TEXTS : TEXTS));

function submit(verdict: Verdict): Promise<unknown> {
  const header = key([subject, verdict]);
  if ('claim' in subject) {
    const params = { path: { community, claim: subject.claim }, header };
    const body = { verdict };
    return api.POST('/api/v1/communities/{community}/claims/{claim}/second-review', { params, body });
  }

  const params = { path: { community, poll: subject.poll }, header };
  const body = { change: subject.change, verdict };
  return api.POST('/api/v1/communities/{community}/polls/{poll}/owner-changes/review', { params, body });
}

const decide = (verdict: Verdict): Promise<void> =>
  send(async () => {
    await submit(verdict);
    emit('reviewed', verdict === 'approve' ? 'approved' : 'declined');
    await loadWork();
  });
</script>

<template>
  <h2><slot>{{ t(texts.heading) }}</slot></h2>
  <p v-if="review.added?.length"><b>{{ t(labelled(texts.added, review.added.join('、'))) }}</b></p>
  <p v-if="review.removed?.length">{{ t(labelled(texts.removed, review.removed.join('、'))) }}</p>
  <p v-if="review.added?.some((name) => review.removed?.includes(name))">{{ t(texts.namesake) }}</p>
  <template v-if="review.state === 'waiting' && isEditor && !review.is_confirmed_by_caller">
    <p>{{ t(texts.how) }}</p>
    <FormProblem :problem="problem" />
    <div class="actions">
      <button type="button" class="button main" :disabled="sending" @click="decide('approve')">
        {{ t(texts.approve) }}
      </button>
      <button type="button" class="button danger" :disabled="sending" @click="decide('decline')">
        {{ t(texts.decline) }}
      </button>
    </div>
  </template>
  <p v-else class="panel" :class="review.state === 'approved' ? 'good' : 'warn'" role="status">
    {{ t(texts[review.state]) }}
  </p>
</template>
