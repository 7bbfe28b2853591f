<script setup lang="ts">
/** Shows the name on the roll, and records whether the person at the door or on the call is that owner. */
import { Check } from 'lucide';
import { computed, onMounted, ref, shallowRef, useTemplateRef } from 'vue';
import { room } from '../base/figures.ts';
import { useForm } from '../base/form.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import ChoiceField from '../base/parts/ChoiceField.vue';
import { POINTS } from '../desk/checks/points.ts';
import { METHODS, TEXTS as CHECKS } from '../desk/checks/words.ts';
import { api } from '../desk/client.ts';
import { t, type Bilingual } from '../i18n/index.ts';
import type { Applicant } from './applicant.ts';
import OnlineProblem from './OnlineProblem.vue';
import { refresh, withTimeout } from './phone.ts';
import { goBack } from './place.ts';
import { findHome } from './rounds.ts';
import type { Round } from './storage.ts';
import { TEXTS } from './words.ts';

type Method = keyof typeof POINTS;

const { round, applicant, methods } = defineProps<{
  round: Round;
  applicant: Applicant;
  /** How she may have reached the owner. The first is preselected. */
  methods: readonly [Method, ...Method[]];
}>();

const chosen = ref<Method | ''>(methods[0]);
const method = computed(() => chosen.value || methods[0]);
const needsTwo = findHome(round, applicant.unit)?.registration?.no_slip === true;
const result = shallowRef<{ text: Bilingual; isApproved: boolean }>();

const heading = useTemplateRef<HTMLElement>('heading');
onMounted(() => {
  heading.value?.focus({ preventScroll: true });
  scrollTo(0, 0);
});

const { sending, problem, key, send } = useForm();
const decide = (decision: 'confirm' | 'decline'): Promise<void> =>
  send(async () => {
    const body = { serial: applicant.serial, method: method.value };
    const params = { path: { community: round.community }, header: key([decision, body]) };
    await api.POST(`/api/v1/communities/{community}/check-requests/${decision}`, { params, body, ...withTimeout() });

    const isApproved = decision === 'confirm';
    result.value = { text: isApproved ? CHECKS.confirmed(applicant.name) : CHECKS.declined, isApproved };
    refresh();
  });
</script>

<template>
  <h1 ref="heading" tabindex="-1">{{ t(result ? room(applicant.unit) : CHECKS.isOwner) }}</h1>
  <p v-if="result" class="panel" :class="result.isApproved ? 'good' : 'warn'" role="status">
    <AppIcon v-if="result.isApproved" :icon="Check" />
    {{ t(result.text) }}
  </p>
  <template v-else>
    <p class="on-roll">
      <span class="small soft">{{ t(CHECKS.onRoll) }}</span>
      <b>{{ t(room(applicant.unit)) }}</b>
      <strong lang="zh-CN">{{ applicant.name }}</strong>
    </p>
    <ChoiceField
      v-if="methods.length > 1"
      v-model="chosen"
      :label="t(CHECKS.method)"
      :choices="methods.map((value) => ({ value, name: t(METHODS[value]) }))"
    />
    <p v-for="{ icon, text } in POINTS[method]" :key="text.en" class="look-for">
      <AppIcon :icon="icon" />{{ t(text) }}
    </p>
  </template>
  <p v-if="applicant.owner_note" class="panel warn">{{ t(applicant.owner_note) }}</p>
  <p v-if="result?.isApproved !== false" class="note">{{ t(needsTwo ? TEXTS.needsTwo : CHECKS.doNotDeliver) }}</p>
  <div class="foot">
    <OnlineProblem :problem="problem" />
    <button v-if="result" type="button" class="button main" @click="goBack">{{ t(TEXTS.finish) }}</button>
    <div v-else class="pair verdicts">
      <button type="button" class="button" :disabled="sending" @click="decide('decline')">
        {{ t(CHECKS.decline) }}
      </button>
      <button type="button" class="button main" :disabled="sending" @click="decide('confirm')">
        {{ t(CHECKS.confirm) }}
      </button>
    </div>
  </div>
</template>
