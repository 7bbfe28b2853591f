<script setup lang="ts">
/** What keeps the vote from going on: what happened, what it means, what to do. */
import { computed, ref } from 'vue';
import { dayNamed } from '../../base/figures.ts';
import HelperPart from '../../base/HelperPart.vue';
import { say } from '../../base/lang.ts';
import { titleOf } from '../../base/poll-title.ts';
import { hasSms } from '../../base/service.ts';
import { timeSaid } from '../format.ts';
import { NewOwnerLink, ReceiptPicture, StandingPart } from '../later.ts';
import { saveReceipt } from '../save.ts';
import { pollOf } from '../slip.ts';
import { TROUBLES, type Words } from '../troubles.ts';
import { listSlipOwners, state, type Trouble } from '../voting.ts';
import { W } from '../words.ts';
import RegisterLink from './RegisterLink.vue';
import TitleLine from './TitleLine.vue';
import TrackerPart from './TrackerPart.vue';

const trouble = computed(() => state.trouble as Trouble);
/** The service says `not_open_yet` also after the days of voting have passed. */
const isLapsed = computed(() => trouble.value.code === 'not_open_yet' && state.poll?.never_began === true);
const isEarly = computed(() => trouble.value.code === 'not_open_yet' && !isLapsed.value);
const mayGetCode = computed(() => (state.session ? state.session.levels.includes('sms') && !state.session.lacks_phone : hasSms()));
const lacksOwner = computed(() => ['owner_unknown', 'owner_deceased'].includes(trouble.value.code));
const offersRegistration = computed(() => isEarly.value && state.poll?.identity_checks !== undefined);
const leadsToForm = computed(() => offersRegistration.value && state.owners !== undefined && listSlipOwners().length === 0);
const words = computed((): Words => {
  const { code, refused } = trouble.value;
  const own = TROUBLES[isLapsed.value ? 'never_began' : code];
  if (own) return own;
  return TROUBLES[refused && (refused.status === 429 || refused.status >= 500) ? 'busy' : 'otherwise'] as Words;
});
/** The service's own words, where the page has none for it. */
const more = computed(() => (words.value === TROUBLES['otherwise'] ? (trouble.value.refused?.message ?? '') : ''));
const number = computed(() => (trouble.value.refused && trouble.value.refused.status >= 500 ? trouble.value.refused.number : ''));
const opens = computed(() => (trouble.value.code === 'not_open_yet' ? Date.parse(state.poll?.meeting?.opens ?? '') : NaN));
/** Where the service says how long, and it is longer than the words say. */
const minutes = computed(() => (trouble.value.retry ? Math.ceil((trouble.value.refused?.wait ?? 0) / 60) : 0));
/** A voter with a ballot in the log may deny it, also when no other is taken any more. */
const denial = computed(() => words.value.denial === true || (trouble.value.code === 'voting_ended' && state.session?.counts !== undefined));
/** The service said at once that it is too late, so it also said whether a ballot has come. */
const hasNoBallot = computed(() => trouble.value.code === 'voting_ended' && state.session?.hindrance === 'voting_ended' && !state.session.counts && !state.session.ballot_notes);
const bad = computed(() => ['differs', 'receipt_false'].includes(trouble.value.code));
/** Otherwise the foot leads to the public page. */
const hasOwnWay = computed(() => Boolean(trouble.value.retry ?? trouble.value.evidence));
const laterPoll = computed(() => state.poll?.repeated_by ?? state.poll?.run_off);
const poll = pollOf(location.pathname);
const trying = ref(false);

async function retry(): Promise<void> {
  if (trying.value) return;
  trying.value = true;
  await trouble.value.retry?.();
  trying.value = false;
}
</script>

<template>
  <!-- An heir or a new owner who has registered must not be told to register. -->
  <StandingPart v-if="lacksOwner && state.poll && listSlipOwners().length > 0" :poll="state.poll" is-screen />
  <template v-else>
    <p v-if="state.poll" class="soft small last" lang="zh-CN">{{ titleOf(state.poll) }}</p>
    <TitleLine :key="trouble.code">{{ say(words.title) }}</TitleLine>
    <div v-if="laterPoll" class="panel warn">
      <p>{{ say(W.oldSlip) }}</p>
      <a class="button" :href="`/p/${laterPoll}`">{{ say(W.toNewVote) }}</a>
    </div>
    <p v-for="note in state.session?.ballot_notes" :key="note.en" class="panel warn">{{ say(note) }}</p>
    <div class="panel" :class="{ bad }">
      <div role="alert">
        <p v-if="more">{{ more }}</p>
        <p v-if="opens > 0 && state.poll?.expected_start">{{ say(W.expectedOn) }}<span class="time">{{ say(dayNamed(state.poll.expected_start)) }}</span></p>
        <p v-else-if="opens > 0 && !isLapsed">{{ say(state.poll?.start_delayed ? W.wasDue : W.opensAt) }}<span class="time">{{ timeSaid(opens) }}</span></p>
        <p v-if="denial && state.session?.counts">{{ say(state.session.counts.on_paper ? W.countsOnPaper : W.countsAlready) }}<span class="time">{{ timeSaid(Date.parse(state.session.counts.at)) }}</span></p>
        <p v-if="hasNoBallot"><b>{{ say(W.noBallot) }}</b></p>
        <p class="last">{{ say(words.what) }}</p>
      </div>
      <!-- An alert is spoken whole, also what is folded away. -->
      <TrackerPart v-if="denial" :tracker="state.session?.counts?.tracker" />
    </div>
    <p v-if="hasNoBallot">{{ say(W.noBallotHint) }}</p>
    <StandingPart v-if="offersRegistration && state.poll" :poll="state.poll" :is-optional="mayGetCode" />
    <p>{{ say(words.next) }}</p>
    <NewOwnerLink v-if="isEarly && state.poll" :poll="state.poll" />
    <p v-if="minutes > 1">{{ say(W.soon) }} {{ minutes }} {{ say(W.minutes) }}</p>
    <TrackerPart v-if="trouble.evidence" class="panel" :tracker="trouble.evidence.tracker" />
    <ReceiptPicture v-if="trouble.evidence && poll" :ballot="{ poll, ...trouble.evidence }" :lines="[say(words.title)]" />
    <div v-if="hasOwnWay || poll" class="foot" :class="{ pair: denial }">
      <button v-if="denial" type="button" class="button danger" @click="state.aside = 'denial'">{{ say(W.denial) }}</button>
      <button v-if="trouble.retry" type="button" class="button main" :disabled="trying" @click="retry">{{ say(W.again) }}</button>
      <button v-else-if="trouble.evidence" type="button" class="button main" @click="saveReceipt(trouble.evidence)">{{ say(W.file) }}</button>
      <RegisterLink v-else-if="state.poll && (lacksOwner || leadsToForm)" class="button" :class="{ main: lacksOwner || !mayGetCode }" :poll="state.poll">{{ say(W.register) }}</RegisterLink>
      <a v-else class="button" :href="`/p/${poll}`">{{ say(W.publicPage) }}</a>
    </div>
    <a v-if="poll && ['no_slip', 'slip_void'].includes(trouble.code)" class="button" :href="`/p/${poll}#/request`">{{ say(W.newSlip) }}</a>
    <a v-if="poll && (hasOwnWay || leadsToForm)" class="button" :href="`/p/${poll}`">{{ say(W.publicPage) }}</a>
    <a v-if="state.poll && !hasOwnWay" class="quiet" :href="`/e/${state.poll.community}`">{{ say(W.estatePage) }}</a>
    <HelperPart v-if="words.helper || hasNoBallot" :poll="state.poll" />
    <p v-if="number" class="soft small">{{ say(W.number) }}{{ number }}</p>
  </template>
</template>
