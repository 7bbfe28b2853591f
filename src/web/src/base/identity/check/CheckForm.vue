<script setup lang="ts">
/** Asks for the owner's flat and name, and requests a check. */
import { Smartphone } from 'lucide';
import { computed, ref, useTemplateRef } from 'vue';
import { fetchJson } from '../../api.ts';
import type { Schema } from '../../asked.ts';
import { useForm } from '../../form.ts';
import { say } from '../../lang.ts';
import AppIcon from '../../parts/AppIcon.vue';
import FormProblem from '../../parts/FormProblem.vue';
import PrivacyNote from '../../parts/PrivacyNote.vue';
import TextField from '../../parts/TextField.vue';
import FlatField from '../FlatField.vue';
import { findFlatError, loadIdentity, saveIdentity } from '../identity.ts';
import { useStep, type Step } from '../step.ts';
import NewOwnerLink from './NewOwnerLink.vue';
import type { CheckOffer } from './offer.ts';
import { T } from './words.ts';

const { community, offer, back } = defineProps<{
  community: string;
  offer: CheckOffer;
  isForAction: boolean;
  back: (() => void) | undefined;
}>();
const emit = defineEmits<{ requested: [request: Schema<'CheckRequest'>] }>();
defineSlots<{ default(): unknown }>();

const step = computed(
  (): Step => ({ title: T.title, heading: offer.is_available ? T.whichFlat : T.title, ...(back && { back }) }),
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
    <h1 ref="heading" class="above-claim" tabindex="-1">{{ say(step.heading) }}</h1>
    <p v-if="!offer.is_available">{{ say(T.tooEarly) }}</p>
    <template v-else>
      <p v-if="isForAction" class="small soft">{{ say(T.whyToAct) }}</p>
      <p v-else class="small soft">{{ say(offer.opens_ballot ? T.whyToVote : T.whyToSignIn) }}</p>
      <slot />
      <FlatField v-model="unit" :community="community" :wrong="findFlatError(wrong)" />
      <TextField
        v-model="name"
        :label="say(T.name)"
        :hint="say(T.ownName)"
        :most="60"
        autocomplete="name"
        :wrong="wrong['name']"
      />
      <FormProblem :problem="problem" />
      <p class="note"
        ><AppIcon :icon="Smartphone" /><span><b>{{ say(T.ownPhone) }}</b><br />{{ say(T.remembersYou) }}</span></p
      >
      <a v-if="offer.opens_ballot && !isForAction" class="quiet" :href="`/e/${encodeURIComponent(community)}#/paper`">{{
        say(T.paper)
      }}</a>
      <NewOwnerLink v-if="!isForAction" :community="community" />
      <PrivacyNote />
      <div class="foot">
        <button type="submit" class="button main" :disabled="sending">{{ say(T.next) }}</button>
      </div>
    </template>
  </form>
</template>
