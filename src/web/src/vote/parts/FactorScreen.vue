<script setup lang="ts">
/** The second factor: a code to the phone on the roll, somebody who looks at a document, or where the rules allow it a real-name service or the last digits. */
import { computed, nextTick, onBeforeUnmount, ref } from 'vue';
import { Refused } from '../../base/api.ts';
import CodeField from '../../base/CodeField.vue';
import HelperPart from '../../base/HelperPart.vue';
import { say } from '../../base/lang.ts';
import OutageNote from '../../base/parts/OutageNote.vue';
import { APART } from '../kept.ts';
import { OfficialPart, OtherWays, RegisterRow, StandingPart, WitnessNames } from '../later.ts';
import { checkConfirmation, confirm, listSlipOwners, refreshOwners, sendCode, serialShown, state } from '../voting.ts';
import { W } from '../words.ts';
import { guarding } from './guarding.ts';
import ProblemPart from './ProblemPart.vue';
import SentPart from './SentPart.vue';
import { service } from '../../base/service.ts';
import TitleLine from './TitleLine.vue';
import { waiting } from './waiting.ts';

/** Milliseconds that a code is still good when another one may be asked for. */
const GOOD = 8 * 60_000;
type Way = 'sms' | 'witness' | 'official' | 'digits';
const ways = computed(() => (state.session?.levels ?? []).filter((level): level is Way => ['sms', 'witness', 'official', 'digits'].includes(level)));
/** Whoever looked for help and comes back finds what they had begun. */
const way = computed(() => ways.value.find((level) => level === state.way) ?? ways.value[0] ?? 'witness');
const long = computed(() => (way.value === 'sms' ? 6 : 4));
/** Names of people are masked, those of companies are not. */
const isCompany = computed(() => !state.session?.voter.name.includes('*'));
const acceptsChecks = state.poll?.identity_checks !== undefined;
/** A phone that held nobody a moment ago need not be asked again. */
const isLookingForCheck = ref(acceptsChecks && state.owners?.length !== 0);
/** A voter who can get no code is offered the registration first. */
const offersCheck = ref(ways.value.length === 0 || (acceptsChecks && !service.isTour && !isCompany.value && (!ways.value.includes('sms') || state.session?.lacks_phone === true)));
const showsCheck = computed(() => offersCheck.value && way.value === 'witness');
const isRegistered = computed(() => listSlipOwners().length > 0);
const typed = ref('');
const incomplete = ref(false);
const field = ref<InstanceType<typeof CodeField>>();
/** Seconds until another code may be asked for. */
const wait = ref(0);
const sending = ref(false);

const { problem, busy, guarded } = guarding(({ code }) => {
  // What was wrong is out of the boxes, so that the right one is not typed behind it.
  if (['code_wrong', 'code_worthless'].includes(code)) empty();
});
const { start, stop } = waiting(async () => {
  await checkConfirmation();
}, problem);

function empty(): void {
  typed.value = '';
  void nextTick(() => field.value?.focus());
}

/** What is typed meanwhile can be sent all the same: an earlier code may have come. */
async function send(): Promise<void> {
  if (sending.value) return;
  sending.value = true;
  problem.value = undefined;
  try {
    await sendCode();
    if (way.value === 'sms') field.value?.focus();
  } catch (reason) {
    const refused = reason instanceof Refused ? reason : new Refused('otherwise', '');
    if (way.value !== 'sms') return;
    // No phone of this voter is known: the staff helps.
    if (refused.code === 'voter_has_no_phone' && ways.value.includes('witness')) turn('witness');
    problem.value = refused;
  } finally {
    sending.value = false;
    tick();
  }
}
/** What stands there until another code may be asked for. */
const early = computed(() => {
  if (sending.value) return say(W.sending);
  if (wait.value === 0) return '';
  return say(wait.value > 120 ? W.resendInMinutes(Math.ceil(wait.value / 60)) : W.resendIn(wait.value));
});
const tick = (): void => void (wait.value = Math.min(86_400, Math.max(0, Math.ceil(((state.sent?.again ?? 0) - Date.now()) / 1000))));
const ticking = window.setInterval(tick, 500);
onBeforeUnmount(() => clearInterval(ticking));

const submit = (): Promise<void> =>
  guarded(async () => {
    incomplete.value = typed.value.length < long.value;
    if (incomplete.value) field.value?.focus();
    else await confirm(way.value === 'sms' ? 'sms' : 'digits', typed.value);
  });

function turn(to: Way): void {
  state.way = to;
  typed.value = '';
  incomplete.value = false;
  if (to === 'witness' && !offersCheck.value) start();
  else stop();
  // Whoever comes back to a code that was sent needs no other one, as long as it is good.
  if (to === 'sms' && !(state.sent && Date.now() < state.sent.again + GOOD)) void send();
}
function choose(to: Way): void {
  problem.value = undefined;
  turn(to);
}

function checkOnce(): void {
  offersCheck.value = false;
  choose('witness');
}

async function begin(): Promise<void> {
  if (isLookingForCheck.value) {
    await refreshOwners().catch((reason: unknown) => {
      if (reason instanceof Refused && offersCheck.value) problem.value = reason;
    });
    if (state.screen !== 'factor') return;
    isLookingForCheck.value = false;
  }
  turn(way.value === 'sms' && offersCheck.value ? 'witness' : way.value);
}
void begin();
tick();
</script>

<template>
  <TitleLine v-if="isLookingForCheck">{{ say(W.loading) }}</TitleLine>
  <template v-else>
    <TitleLine v-if="!showsCheck">{{ say(way === 'witness' ? W.witness : way === 'official' ? W.officialTitle : W.prove) }}</TitleLine>
    <StandingPart v-else-if="state.poll" :poll="state.poll" is-screen />
    <StandingPart v-if="state.poll && !showsCheck && isRegistered" :poll="state.poll" is-optional />

    <ProblemPart v-if="problem" :problem="problem" :words="way === 'digits' && problem.code === 'code_wrong' ? say(W.digitsWrong) : problem.message" />

    <p v-else-if="incomplete" class="panel warn" role="alert">{{ say(W.incomplete) }}</p>
    <p v-else-if="state.tooLate" class="panel warn">{{ say(W.tooLate) }}</p>

    <OutageNote v-if="way === 'sms'" :when="['voting_codes_out']">{{ say(ways.length > 1 ? W.outageOtherWay : W.outagePaper) }}</OutageNote>

    <OfficialPart v-if="way === 'official'" />

    <template v-else-if="showsCheck">
      <button v-if="ways.includes('witness')" type="button" class="quiet" @click="checkOnce">{{ say(W.witnessOnce) }}</button>
    </template>

    <form v-else-if="way !== 'witness'" novalidate @submit.prevent="submit">
      <SentPart v-if="way === 'sms' && !sending && state.sent?.phone" :phone="state.sent.phone" :wait="wait - APART" />
      <p v-else-if="way === 'sms'" role="status">{{ state.sent && !sending && wait <= APART ? say(W.sentJustNow) : '' }}</p>
      <CodeField ref="field" v-model="typed" input-id="typed" hint-id="sent-to" :label="say(way === 'sms' ? W.code : W.digits)" :boxes="way === 'sms' ? 6 : 4" :is-numeric="way === 'sms'" :is-one-time="way === 'sms'" @update:model-value="incomplete = false" />
      <div class="foot"><button type="submit" class="button main" :disabled="busy">{{ say(W.confirm) }}</button></div>
      <!-- Whoever presses it too early is led back to the field for the code that is on its way. -->
      <button v-if="way === 'sms'" type="button" :class="early ? 'quiet' : 'button'" @click="early ? field?.focus() : send()">{{ early || say(W.resend) }}</button>
    </form>

    <template v-else>
      <p>{{ say(isCompany ? W.witnessCompany : W.witnessHow) }}</p>
      <WitnessNames v-if="state.poll" :community="state.poll.community" />
      <dl class="panel two">
        <dt>{{ say(W.serial) }}</dt>
        <dd class="keep">{{ serialShown() }}</dd>
        <dt>{{ say(W.pairing) }}</dt>
        <dd class="keep">{{ state.session?.pairing }}</dd>
      </dl>
      <div class="foot centre" role="status">
        <p><span class="wheel" aria-hidden="true"></span> <b>{{ say(W.waiting) }}</b></p>
        <p class="soft small">{{ say(W.goesOn) }}</p>
      </div>
      <p class="soft">{{ say(W.witnessNot) }}</p>
      <HelperPart :poll="state.poll" />
    </template>

    <OtherWays v-if="state.poll && way === 'sms'" :community="state.poll.community" :poll="state.poll.id" :contact="state.poll.contact">
      <RegisterRow v-if="acceptsChecks && !isRegistered && !service.isTour" :poll="state.poll" />
    </OtherWays>
    <button v-if="way !== 'witness' && ways.includes('witness') && !service.isTour" type="button" class="button" @click="choose('witness')">{{ say(W.witness) }}</button>
    <OtherWays v-if="state.poll && way === 'witness' && !showsCheck && ways.includes('sms')" :community="state.poll.community" :poll="state.poll.id" />
    <button v-if="way !== 'sms' && ways.includes('sms') && !state.session?.lacks_phone" type="button" class="quiet" @click="choose('sms')">{{ say(W.bySms) }}</button>
    <button v-if="way !== 'official' && ways.includes('official')" type="button" class="quiet" @click="choose('official')">{{ say(W.official) }}</button>
    <button v-if="way !== 'digits' && ways.includes('digits')" type="button" class="quiet" @click="choose('digits')">{{ say(W.byDigits) }}</button>
  </template>
</template>
