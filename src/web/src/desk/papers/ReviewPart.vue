<script setup lang="ts">
/** Lists the envelopes that need a second look: two from one voter, and pending, rejected or disputed ones. */
import { reactive, shallowRef, watch } from 'vue';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import type { PollPath } from '../parts/place.ts';
import { DISPUTE, SURPLUS } from './scan-words.ts';
import VerdictLine from './VerdictLine.vue';
import { judgeAgain, SOUND_CONDITIONS, type Condition, type Verdict } from './verdicts.ts';
import { ENVELOPES, REJECTIONS, REVIEW, STATES } from './words.ts';

const { path, papers } = defineProps<{ path: PollPath; papers: Schema<'Papers'> }>();
const emit = defineEmits<{ changed: [] }>();

const params = { path };
const review = useQuery(async () => {
  if (papers.balance.issued === 0) return undefined;
  return api.GET('/api/v1/communities/{community}/polls/{poll}/papers/review', { params });
});
watch(
  () => papers,
  () => review.again(),
);

/** The rejections that the user has begun to reverse, by serial. */
const reversing = reactive(new Set<string>());
const verdict = shallowRef<Verdict>();
const { sending, problem, send } = useForm();

// A verdict that stayed on the screen would seem to answer later scans.
watch(
  () => papers.balance.returned,
  () => (verdict.value = undefined),
);

const reverse = (serial: string, envelope: Condition): Promise<void> =>
  send(async () => {
    verdict.value = await judgeAgain(path, serial, envelope);
    emit('changed');
  });

const isCondition = (reason: string): reason is Condition => reason in ENVELOPES;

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
  <section v-if="review.value?.pending.length" class="card">
    <h2>{{ t(SURPLUS.pending) }}</h2>
    <p>{{ t(SURPLUS.pendingHow) }}</p>
    <ul class="lines">
      <li v-for="{ serial, address } in review.value.pending" :key="serial">
        <b>{{ serial }}</b>
        {{ t(room(address)) }}
      </li>
    </ul>
  </section>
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
  <section v-if="review.value?.disputed?.length" class="card">
    <h2>{{ t(DISPUTE.heading) }}</h2>
    <p>{{ t(DISPUTE.how) }}</p>
    <ul class="lines">
      <li v-for="{ serial, address, because, by, mine, objection } in review.value.disputed" :key="serial">
        <b>{{ serial }}</b>
        {{ t(room(address)) }} · {{ t(REJECTIONS[because] ?? ENVELOPES.other) }} ·
        <span lang="zh-CN">{{ by.join('、') }}</span>
        <b v-if="objection !== undefined" class="apart">{{ t(DISPUTE.upheld(objection)) }}</b>
        <p v-else class="actions">
          <span v-if="mine" class="soft">{{ t(DISPUTE.own) }}</span>
          <button
            v-else-if="isCondition(because)"
            type="button"
            class="button"
            :disabled="sending"
            @click="reverse(serial, because)"
          >
            {{ t(DISPUTE.confirm) }}
          </button>
          <button type="button" class="button" :disabled="sending" @click="reverse(serial, 'sound')">
            {{ t(DISPUTE.drop) }}
          </button>
        </p>
      </li>
    </ul>
  </section>
  <VerdictLine :verdict="verdict" />
</template>
