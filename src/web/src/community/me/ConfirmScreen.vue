<script setup lang="ts">
/** Confirms signing out everywhere or removing a phone number. Both require a fresh code or check. */
import { nextTick, ref, useTemplateRef } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import { useHead } from '../../base/frame.ts';
import { PHONE_FALLBACKS } from '../../base/identity/identity.ts';
import OwnerGate from '../../base/identity/OwnerGate.vue';
import { useSession } from '../../base/identity/session.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { communityId, path } from '../community.ts';
import { PAGE_TEXTS } from '../words.ts';
import { ACTS } from './words.ts';

const { act } = defineProps<{ act: keyof typeof ACTS }>();
const words = ACTS[act];
const session = useSession(communityId);
const { sending, problem, send } = useForm();
const isDone = ref(false);
const doneHeading = useTemplateRef<HTMLElement>('doneHeading');
useHead(() => ({ title: words.title, isEnd: isDone.value }));

async function removePhone(): Promise<void> {
  await session.withPass((options) => fetchJson(path('owner/phone'), { ...options, method: 'DELETE' }));
  isDone.value = true;
  if (session.owner?.check) return;

  // A sign-in by code has already ended. Signing out only prevents a warning about a changed number on the next visit.
  await session.signOut().catch(() => session.choose());
}

const confirm = (): Promise<void> =>
  send(async () => {
    await (act === 'remove-phone' ? removePhone() : session.signOut(true));
    isDone.value = true;
    await nextTick();
    doneHeading.value?.focus();
  });
</script>

<template>
  <template v-if="isDone">
    <h1 ref="doneHeading" tabindex="-1">{{ t(words.done) }}</h1>
    <p class="card">{{ t(words.next) }}</p>
    <div class="foot"><a class="button main" href="#/">{{ t(PAGE_TEXTS.backToCommunity) }}</a></div>
  </template>
  <OwnerGate v-else v-slot="{ name }" :community="communityId" needs="fresh" :ways="PHONE_FALLBACKS">
    <h1 tabindex="-1">{{ t(words.question(name)) }}</h1>
    <p v-for="effect in session.owner?.check ? words.effectsAfterCheck : words.effects" :key="effect.zh">
      {{ t(effect) }}
    </p>
    <FormProblem :problem="problem" />
    <div class="foot">
      <button type="button" class="button danger" :disabled="sending" @click="confirm">{{ t(words.title) }}</button>
    </div>
  </OwnerGate>
</template>
