<script setup lang="ts">
/** Calls an owner on the roll's number, which stays only in memory. If she has registered, she can be approved. */
import { Phone } from 'lucide';
import { computed, ref, shallowRef } from 'vue';
import { day, room, short } from '../base/figures.ts';
import { useForm } from '../base/form.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import { api } from '../desk/client.ts';
import { t } from '../i18n/index.ts';
import { useApplicant } from './applicant.ts';
import ApprovalScreen from './ApprovalScreen.vue';
import type { Home } from './homes.ts';
import OnlineProblem from './OnlineProblem.vue';
import { toOptions } from './phone.ts';
import { goBack } from './place.ts';
import { findHome } from './rounds.ts';
import SerialForm from './SerialForm.vue';
import type { Round } from './storage.ts';
import { digitsOf, registeredOn, TEXTS } from './words.ts';

const { home, round } = defineProps<{ home: Home; round: Round }>();

const isRejected = computed(() => home.state === 'photo_rejected');
const canApprove = computed(() => home.registration !== undefined && !isRejected.value);
const purpose = computed(() => {
  if (canApprove.value) return TEXTS.callToCheck;
  return isRejected.value ? TEXTS.callToRetake : TEXTS.callToInvite;
});

const phones = shallowRef<readonly string[]>();
const hasDialled = ref(false);
const numbersForm = useForm();
const showNumbers = (): Promise<void> =>
  numbersForm.send(async () => {
    const options = toOptions({ community: round.community, poll: round.poll, number: home.number });
    const answer = await api.POST('/api/v1/communities/{community}/polls/{poll}/homes/{number}/call', options);
    phones.value = answer.phones;
  });

const { applicant, problem, lookUp } = useApplicant(round.community);
/** A call to this home's number proves nothing about another home. */
const isOwnApplicant = computed(() => applicant.value && findHome(round, applicant.value.unit)?.number === home.number);
const methods = computed(() => {
  if (!phones.value?.length) return ['video'] as const;
  return hasDialled.value ? (['call', 'video'] as const) : (['video', 'call'] as const);
});
</script>

<template>
  <ApprovalScreen v-if="applicant && isOwnApplicant" :round="round" :applicant="applicant" :methods="methods" />
  <template v-else>
    <h1>{{ t(canApprove ? TEXTS.ownRegistration : TEXTS.call) }}</h1>
    <p class="hint">{{ t(purpose) }}</p>
    <p class="on-roll">
      <b>{{ t(room(home)) }}</b>
      <span>
        <span lang="zh-CN">{{ home.name }}</span>
        {{
          home.state === 'needs_call' && home.registration ? t(registeredOn(short(day(home.registration.since)))) : ''
        }}
      </span>
    </p>
    <p v-if="home.registration?.hindrance" class="panel warn">{{ t(home.registration.hindrance) }}</p>

    <button v-if="!phones" type="button" class="button" :disabled="numbersForm.sending.value" @click="showNumbers">
      <AppIcon :icon="Phone" />{{ t(TEXTS.showNumber) }}
    </button>
    <p v-else-if="phones.length === 0" class="panel warn" role="status">{{ t(TEXTS.noNumber) }}</p>
    <a v-for="number in phones" :key="number" class="button main" :href="`tel:${number}`" @click="hasDialled = true">
      <AppIcon :icon="Phone" />{{ number }}
    </a>
    <OnlineProblem :problem="numbersForm.problem.value" />

    <template v-if="canApprove">
      <SerialForm :label="TEXTS.readDigits" :has-failed="problem !== undefined" @serial="lookUp" />
      <OnlineProblem :problem="problem" />
      <p v-if="applicant && !problem" class="panel bad" role="alert">{{ t(digitsOf(room(applicant.unit))) }}</p>
    </template>
    <p class="centre"><button type="button" class="quiet" @click="goBack">{{ t(TEXTS.notReached) }}</button></p>
  </template>
</template>
