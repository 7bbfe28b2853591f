<script setup lang="ts">
/** Lists the envelopes that need a second look: two from one voter, and those that a teller rejected. */
import { reactive, shallowRef, watch } from 'vue';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import type { PollPath } from './papers.ts';
import { toVerdict, type Verdict } from './scans.ts';
import VerdictLine from './VerdictLine.vue';
import { ENVELOPES, REJECTIONS, REVIEW, STATES } from './words.ts';

const { path, papers } = defineProps<{ path: PollPath; papers: Schema<'Papers'> }>();
const emit = defineEmits<{ changed: [] }>();

const SOUND_CONDITIONS = ['sound', 'by_agent', 'by_voter'] as const;
type Condition = (typeof SOUND_CONDITIONS)[number];

const params = { path };
const review = useQuery(async () => {
  if (papers.balance.returned === papers.balance.valid) return undefined;
  return read(api.GET('/api/v1/communities/{community}/polls/{poll}/papers/review', { params }));
});
watch(
  () => papers,
  () => review.again(),
);

/** The rejections that the user has begun to reverse, by serial. */
const reversing = reactive(new Set<string>());
const verdict = shallowRef<Verdict & { serial: string }>();
const { sending, problem, send } = useForm();

const reverse = (serial: string, envelope: Condition): Promise<void> =>
  send(async () => {
    const received = await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/papers/reversals', { params, body: { serial, envelope } }),
    );

    verdict.value = { serial, ...toVerdict(received) };
    emit('changed');
  });

function describeState(isUnsettled: boolean | undefined, settledBy: readonly string[]): Bilingual {
  if (isUnsettled) return REVIEW.unsettled;
  return settledBy.length > 0 ? REVIEW.settled : REVIEW.replacementWins;
}

const settle = (serial: string): Promise<void> =>
  send(async () => {
    await api.POST('/api/v1/communities/{community}/polls/{poll}/papers/settlements', { params, body: { serial } });
    emit('changed');
  });
</script>

<template>
  <FormProblem :problem="problem ?? review.problem" />
  <section v-if="review.value?.doubles.length" class="card">
    <h2>{{ t(REVIEW.doubles) }}</h2>
    <p>{{ t(REVIEW.doublesHow) }}</p>
    <div
      v-for="{ number, address, envelopes, settled_by, unsettled, proposal } in review.value.doubles"
      :key="number"
      class="paper-row"
    >
      <h3>
        {{ t(room(address)) }}
        <span class="tag">{{ t(describeState(unsettled, settled_by)) }}</span>
      </h3>
      <ul class="lines">
        <li v-for="{ serial, issued_by, issued_at, replacement, counts } in envelopes" :key="serial">
          <b>{{ serial }}</b>
          {{ t(replacement ? REVIEW.replacement : REVIEW.original) }} ·
          <span lang="zh-CN">{{ issued_by }}</span>
          {{ t(moment(issued_at)) }}
          <b v-if="!unsettled" class="apart">{{ t(counts ? REVIEW.counts : REVIEW.staysSealed) }}</b>
          <b v-if="proposal?.serial === serial" class="apart">{{ t(REVIEW.proposed(proposal.by)) }}</b>
          <button
            v-if="!(proposal?.serial === serial && proposal.mine) && (unsettled || !counts)"
            type="button"
            class="small-button apart"
            :disabled="sending"
            @click="settle(serial)"
          >
            {{ t(REVIEW.choose) }}
          </button>
        </li>
      </ul>
    </div>
  </section>
  <section v-if="review.value?.rejected.length" class="card">
    <h2>{{ t(REVIEW.rejected) }}</h2>
    <p>{{ t(REVIEW.rejectedHow) }}</p>
    <ul class="lines">
      <li v-for="{ serial, address, because, by, mine, reversible } in review.value.rejected" :key="serial">
        <b>{{ serial }}</b>
        {{ t(room(address)) }} · {{ t(REJECTIONS[because] ?? STATES.void) }} ·
        <span lang="zh-CN">{{ by }}</span>
        <template v-if="reversible">
          <b v-if="because === 'late'" class="apart">{{ t(REVIEW.checkSigner) }}</b>
          <span v-if="mine" class="soft apart">{{ t(REVIEW.own) }}</span>
          <p v-else-if="reversing.has(serial)" class="actions">
            {{ t(REVIEW.actually) }}
            <button
              v-for="condition in SOUND_CONDITIONS"
              :key="condition"
              type="button"
              class="button"
              :disabled="sending"
              @click="reverse(serial, condition)"
            >
              {{ t(ENVELOPES[condition]) }}
            </button>
          </p>
          <button v-else type="button" class="small-button apart" @click="reversing.add(serial)">
            {{ t(REVIEW.reverse) }}
          </button>
        </template>
      </li>
    </ul>
  </section>
  <VerdictLine :verdict="verdict" />
</template>
