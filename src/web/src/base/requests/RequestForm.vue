<script setup lang="ts">
/**
 * Requests a slip, paper ballot or proxy vote from staff, then shows the request's status. Anyone can enter any flat,
 * so a request changes nothing by itself.
 */
import { computed, nextTick, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { t } from '../../i18n/index.ts';
import { fetchJson } from '../api.ts';
import { deadline, room, short } from '../figures.ts';
import { useForm } from '../form.ts';
import HelperPart from '../HelperPart.vue';
import FlatField from '../identity/FlatField.vue';
import { findFlatError, loadIdentity } from '../identity/identity.ts';
import ChoiceField from '../parts/ChoiceField.vue';
import FormProblem from '../parts/FormProblem.vue';
import PrivacyNote from '../parts/PrivacyNote.vue';
import ProblemNote from '../parts/ProblemNote.vue';
import TextField from '../parts/TextField.vue';
import { useQuery, type Schema } from '../query.ts';
import { describePaperSecrecy } from '../secrecy.ts';
import { sendsNotices } from '../service.ts';
import { isForPaper, isPending, isRemote, type OwnRequest, type Way } from './request.ts';
import RequestCard from './RequestCard.vue';
import { saveTicket, loadSavedRequests, type SavedRequest } from './tickets.ts';
import { CHOICES, listSteps, OFFICE, REQUEST_TEXTS } from './words.ts';

const { poll, ways, ownRequests } = defineProps<{
  poll: Schema<'PublicPoll'>;
  ways: readonly Way[];
  /** The signed-in owner's requests, which may have been made on another phone. */
  ownRequests?: readonly OwnRequest[];
}>();

const choices = computed(() =>
  ways.filter((way) => way !== 'sms' || poll.slip_by_sms).map((value) => ({ value, name: t(CHOICES[value]) })),
);
const way = ref<Way | ''>(ways.length === 1 ? (ways[0] ?? '') : '');
const isAway = computed(() => ways.some(isRemote));
const unit = ref(loadIdentity(poll.community).unit);
const phone = ref('');
const address = ref('');
const { sending, problem, wrong, clear, send } = useForm();
watch([unit, phone, address, way], clear);

const savedRequests = useQuery(async (): Promise<SavedRequest[]> => {
  const localRequests = await loadSavedRequests(poll.id, ways);
  if (localRequests.some(({ request }) => isPending(request))) return localRequests;

  // Prefer the signed-in owner's requests, which have more detail than those loaded by ticket.
  const own = (ownRequests ?? []).filter((request) => request.poll === poll.id && ways.includes(request.way));
  return own.length > 0 ? own.map((request) => ({ flat: '', request })) : localRequests;
});
const created = shallowRef<SavedRequest>();
const asksAgain = ref(false);
const shown = computed(() => (asksAgain.value ? [] : created.value ? [created.value] : (savedRequests.value ?? [])));
const answer = useTemplateRef<HTMLElement>('answer');
const form = useTemplateRef<HTMLFormElement>('form');

const isBuildingMissing = computed(
  () => problem.value?.code === 'home_unknown' && /^\d+$/.test(unit.value.room) && !unit.value.building,
);

function listStepsOf(chosen: Way | ''): string[] {
  const place = poll.contact ? { zh: poll.contact.place, en: poll.contact.place } : OFFICE;
  const end = poll.meeting?.closes;
  return chosen && end ? listSteps(chosen, place, short(deadline(end)), poll.ballot === 'signed').map(t) : [];
}
const nextSteps = computed(() => {
  const request = shown.value[0]?.request;
  if (request?.state === 'waiting') return { heading: REQUEST_TEXTS.whoDoesWhat, steps: listStepsOf(request.way) };
  // The request is closed, but a ballot may still be in the post.
  return request?.way === 'post' && !isPending(request) && !request.voting_over
    ? { heading: REQUEST_TEXTS.ifBallotCame, steps: listStepsOf('post').slice(1) }
    : undefined;
});

const submit = (): Promise<void> =>
  send(async () => {
    const body = {
      unit: unit.value,
      way: way.value,
      ...(isAway.value && { phone: phone.value.trim() }),
      ...(way.value === 'post' && { address: address.value.trim() }),
    };
    const { ticket, request } = await fetchJson(`polls/${encodeURIComponent(poll.id)}/voter-requests/own`, { body });

    const flat = room(unit.value).zh;
    saveTicket(poll.id, { ticket, way: request.way, flat });
    created.value = { flat, request };
    asksAgain.value = false;

    await nextTick();
    scrollTo(0, 0);
    answer.value?.focus({ preventScroll: true });
  });

async function askAgain(): Promise<void> {
  asksAgain.value = true;
  await nextTick();
  form.value?.querySelector('input')?.focus();
}
</script>

<template>
  <ProblemNote v-if="savedRequests.problem" :problem="savedRequests.problem" @again="savedRequests.again()" />
  <template v-if="shown.length > 0">
    <div ref="answer" tabindex="-1">
      <h2 v-if="created">{{ t(REQUEST_TEXTS.taken) }}</h2>
      <RequestCard
        v-for="{ flat, request } in shown"
        :key="`${flat}/${request.way}`"
        :flat="flat"
        :request="request"
        :is-paper-only="poll.paper_only === true"
      />
    </div>
    <template v-if="nextSteps && nextSteps.steps.length > 0">
      <h2>{{ t(nextSteps.heading) }}</h2>
      <ol class="request-steps">
        <li v-for="step in nextSteps.steps" :key="step">{{ step }}</li>
      </ol>
    </template>
    <p v-if="shown[0]?.request.due" class="small soft">{{ t(REQUEST_TEXTS.lookAgain) }}</p>
    <HelperPart :poll="poll" />
    <button v-if="poll.takes_requests" type="button" class="button" @click="askAgain">
      {{ t(REQUEST_TEXTS.askAgain) }}
    </button>
    <div class="foot">
      <a class="button main" :href="`/e/${poll.community}#/`">{{ t(REQUEST_TEXTS.toCommunity) }}</a>
    </div>
  </template>
  <template v-else-if="!poll.takes_requests">
    <p class="panel warn">
      {{ t(poll.state === 'announced' && !poll.never_began ? REQUEST_TEXTS.tooEarly : REQUEST_TEXTS.tooLate) }}
    </p>
    <HelperPart :poll="poll" />
  </template>
  <form v-else-if="!savedRequests.waiting" ref="form" class="task" @submit.prevent="submit">
    <slot />
    <ChoiceField
      v-if="ways.length > 1"
      v-model="way"
      :label="t(isAway ? REQUEST_TEXTS.how : REQUEST_TEXTS.what)"
      :choices="choices"
      :wrong="wrong['way']"
    />
    <div aria-live="polite">
      <ol v-if="listStepsOf(way).length > 0" class="request-steps small">
        <li v-for="step in listStepsOf(way)" :key="step">{{ step }}</li>
      </ol>
      <p v-if="way && isForPaper(way)" class="panel small">
        {{ t(describePaperSecrecy(poll)) }}
      </p>
    </div>
    <FlatField
      v-model="unit"
      :community="poll.community"
      :wrong="isBuildingMissing ? t(REQUEST_TEXTS.wholeFlat) : findFlatError(wrong)"
    />
    <template v-if="isAway">
      <TextField
        v-model="phone"
        :label="t(REQUEST_TEXTS.phone)"
        :hint="t(REQUEST_TEXTS.phoneHint)"
        type="tel"
        :most="24"
        :wrong="wrong['phone']"
      />
      <p v-if="sendsNotices() && !phone.trim().startsWith('+')" class="small">
        {{ t(REQUEST_TEXTS.toldBySms) }}
      </p>
    </template>
    <TextField
      v-if="way === 'post'"
      v-model="address"
      :label="t(REQUEST_TEXTS.address)"
      :hint="t(REQUEST_TEXTS.addressHint)"
      autocomplete="street-address"
      :wrong="wrong['address']"
    />
    <FormProblem :problem="isBuildingMissing ? undefined : problem" />
    <PrivacyNote />
    <HelperPart :poll="poll" />
    <div class="foot">
      <button type="submit" class="button main" :disabled="sending">{{ t(REQUEST_TEXTS.send) }}</button>
    </div>
  </form>
</template>
