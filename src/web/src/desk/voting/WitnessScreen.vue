<script setup lang="ts">
/** Lets a teller or canvasser check an owner's ID document against the name on the roll. */
import { computed, nextTick, ref, shallowRef, useTemplateRef } from 'vue';
import CodeField from '../../base/CodeField.vue';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import OwnerScanner from '../checks/OwnerScanner.vue';
import { api } from '../client.ts';
import OwnerChangeHelp from '../owner-changes/OwnerChangeHelp.vue';
import { quiet, tell } from '../told.ts';
import { labelled } from '../words.ts';
import { usePlace } from '../work.ts';
import { TEXTS } from './words.ts';
import './voting.css';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const context = usePlace();
const serial = ref('');
const pairing = ref('');
const entered = computed(() => ({ serial: serial.value, pairing: pairing.value.normalize('NFKC').trim() }));

/** The voter being checked, with the serial and pairing code used to look them up. */
const found = shallowRef<{ voter: Schema<'ExpectedVoter'>; body: Schema<'Attestation'> }>();
const heading = useTemplateRef<HTMLElement>('heading');
const { sending, problem, wrong, clear, key, send } = useForm();

const lookUp = (): Promise<void> =>
  send(async () => {
    quiet();
    const body = entered.value;
    const params = { path: { community, poll } };
    const voter = await api.POST('/api/v1/communities/{community}/polls/{poll}/attestations/look', { params, body });
    found.value = { voter, body };

    // Focus the heading instead of the button, so that pressing Enter twice cannot confirm a voter unchecked.
    await nextTick();
    heading.value?.focus();
  });

function startOver(): void {
  found.value = undefined;
  serial.value = '';
  pairing.value = '';
  clear();
}

const confirm = (body: Schema<'Attestation'>): Promise<void> =>
  send(async () => {
    const params = { path: { community, poll }, header: key(body) };
    await api.POST('/api/v1/communities/{community}/polls/{poll}/attestations', { params, body });
    startOver();
    tell(TEXTS.confirmed);
  });
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.witness) }}</h1>
  <section v-if="found" class="card">
    <h2 ref="heading" tabindex="-1">{{ t(room(found.voter.unit)) }}</h2>
    <p class="expected-name" lang="zh-CN">{{ found.voter.names.join('、') }}</p>
    <p v-if="found.voter.is_developer">{{ t(TEXTS.developerVotes) }}</p>
    <p v-if="found.voter.representative">{{ t(labelled(TEXTS.representative, found.voter.representative)) }}</p>
    <p v-if="found.voter.owner_note" class="panel warn" role="alert">{{ t(found.voter.owner_note) }}</p>
    <p>{{ t(TEXTS.compareName) }}</p>
    <FormProblem :problem="problem" />
    <button type="button" class="button main" :disabled="sending" @click="confirm(found.body)">
      {{ t(TEXTS.confirm) }}
    </button>
    <button type="button" class="button" :disabled="sending" @click="startOver">{{ t(TEXTS.notTheOwner) }}</button>
    <OwnerChangeHelp />
  </section>
  <OwnerScanner v-else :community="community">
    <form
      v-if="['announced', 'open'].includes(context.poll.value?.state ?? '')"
      class="card owner-scanner"
      @submit.prevent="lookUp"
    >
      <h2>{{ t(TEXTS.onlyThisVote) }}</h2>
      <p>{{ t(TEXTS.witnessHow) }}</p>
      <CodeField v-model="serial" :label="t(TEXTS.serial)" :wrong="wrong['serial']" />
      <CodeField v-model="pairing" :label="t(TEXTS.pairing)" :most="8" is-numeric :wrong="wrong['pairing']" />
      <FormProblem :problem="problem" />
      <button type="submit" class="button" :disabled="sending">{{ t(TEXTS.showName) }}</button>
    </form>
  </OwnerScanner>
</template>
