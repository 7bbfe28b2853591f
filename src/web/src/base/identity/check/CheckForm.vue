<script setup lang="ts">
/** Asks for the owner's flat and name, and requests a check. */
import { Smartphone } from 'lucide';
import { computed, ref, useTemplateRef } from 'vue';
import { t } from '../../../i18n/index.ts';
import { fetchJson } from '../../api.ts';
import { useForm } from '../../form.ts';
import AppIcon from '../../parts/AppIcon.vue';
import FormProblem from '../../parts/FormProblem.vue';
import PrivacyNote from '../../parts/PrivacyNote.vue';
import TextField from '../../parts/TextField.vue';
import type { Schema } from '../../query.ts';
import FlatField from '../FlatField.vue';
import { findFlatError, loadIdentity, saveIdentity } from '../identity.ts';
import { useStep, type Step } from '../step.ts';
import NewOwnerLink from './NewOwnerLink.vue';
import type { CheckOffer } from './offer.ts';
import { TEXTS } from './words.ts';

const { community, offer, back } = defineProps<{
  community: string;
  offer: CheckOffer;
  isForAction: boolean;
  back: (() => void) | undefined;
}>();
const emit = defineEmits<{ requested: [request: Schema<'CheckRequest'>] }>();
defineSlots<{ default(): unknown }>();

const step = computed(
  (): Step => ({
    title: TEXTS.title,
    heading: offer.is_available ? TEXTS.whichFlat : TEXTS.title,
    ...(back && { back }),
  }),
);
useStep(step, useTemplateRef<HTMLElement>('heading'));

const known = loadIdentity(community);
const unit = ref(known.unit);
const name = ref(known.name);
const { sending, problem, wrong, send } = useForm();

async function requestCheck(): Promise<void> {
  const body = { unit: unit.value, name: name.value.trim() };
  saveIdentity(community, body);
  emit('requested', await fetchJson(`communities/${encodeURIComponent(community)}/owner/check-requests`, { body }));
}
</script>

<template>
  <form class="task identity id-check" @submit.prevent="send(requestCheck)">
    <h1 ref="heading" class="above-claim" tabindex="-1">{{ t(step.heading) }}</h1>
    <p v-if="!offer.is_available">{{ t(TEXTS.tooEarly) }}</p>
    <template v-else>
      <p v-if="isForAction" class="small soft">{{ t(TEXTS.whyToAct) }}</p>
      <p v-else class="small soft">{{ t(offer.opens_ballot ? TEXTS.whyToVote : TEXTS.whyToSignIn) }}</p>
      <slot />
      <FlatField v-model="unit" :community="community" :wrong="findFlatError(wrong)" />
      <TextField
        v-model="name"
        :label="t(TEXTS.name)"
        :hint="t(TEXTS.ownName)"
        :most="60"
        autocomplete="name"
        :wrong="wrong['name']"
      />
      <FormProblem :problem="problem" />
      <p class="note">
        <AppIcon :icon="Smartphone" />
        <span>
          <b>{{ t(TEXTS.ownPhone) }}</b>
          <br />{{ t(TEXTS.remembersYou) }}
        </span>
      </p>
      <a v-if="offer.opens_ballot && !isForAction" class="quiet" :href="`/e/${encodeURIComponent(community)}#/paper`">
        {{ t(TEXTS.paper) }}
      </a>
      <NewOwnerLink v-if="!isForAction" :community="community" />
      <PrivacyNote />
      <div class="foot">
        <button type="submit" class="button main" :disabled="sending">{{ t(TEXTS.next) }}</button>
      </div>
    </template>
  </form>
</template>
