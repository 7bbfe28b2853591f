<script setup lang="ts">
/** The form that opens a petition. The owner first states its purpose, then proves their identity. */
import { computed, reactive, ref } from 'vue';
import { fetchJson, Refused } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import type { Form } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import TextField from '../../base/parts/TextField.vue';
import { describeThreshold, TITLES, type Petition } from '../../base/petition.ts';
import { useQuery } from '../../base/query.ts';
import { hasPublicAddress, hasSms } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import { path } from '../community.ts';
import CheckedInitiator from './CheckedInitiator.vue';
import DraftCard from './DraftCard.vue';
import { initiatorPass } from './passes.ts';
import PetitionerForm from './PetitionerForm.vue';
import ReadersNote from './ReadersNote.vue';
import { parseArea, parseCount } from './parse-numbers.ts';
import { TEXTS } from './words.ts';

const TEXT_LABELS = { meeting: TEXTS.reason, recall: TEXTS.recallReason, first_meeting: TEXTS.optionalText };

const petitionsQuery = useQuery(() => fetchJson(path('petitions'), { fresh: true }));
interface PetitionFields {
  kind: Petition['kind'] | '';
  text: string;
  people: string;
  area: string;
  isWritten: boolean;
}
const fields = reactive<PetitionFields>({ kind: '', text: '', people: '', area: '', isWritten: false });
const clearDraft = keepDraft('petition', fields);
const wrong = ref<Record<string, string>>({});
const kindRules = computed(() => petitionsQuery.value?.kinds.find(({ kind }) => kind === fields.kind));
const communityTotals = computed(() =>
  petitionsQuery.value?.has_roll ? undefined : { people: parseCount(fields.people), area: parseArea(fields.area) },
);

const prefersCheck = ref(false);
const offersCheck = computed(() => petitionsQuery.value?.has_roll === true && hasPublicAddress());

function goToIdentityStep(): void {
  wrong.value = {};
  if (communityTotals.value && communityTotals.value.people === undefined)
    wrong.value['/entitled/people'] = t(TEXTS.invalidCount);
  if (communityTotals.value && communityTotals.value.area === undefined)
    wrong.value['/entitled/area'] = t(TEXTS.invalidArea);
  fields.isWritten = Object.keys(wrong.value).length === 0;
  if (fields.isWritten) scrollTo(0, 0);
}

async function openPetition(proof: object, key: Form['key'], passHeader: Record<string, string> = {}): Promise<void> {
  const body = { ...proof, kind: fields.kind, text: fields.text, entitled: communityTotals.value };
  const headers = { ...passHeader, ...key(body) };
  try {
    const { id, pass } = await fetchJson(path('petitions'), { body, withCookies: true, headers });
    initiatorPass.value = pass.secret;
    clearDraft();
    location.replace(linkTo('petitions', id));
  } catch (reason) {
    const firstStepErrors =
      reason instanceof Refused ? reason.fields.filter(({ pointer }) => /^\/(?:text|entitled)/.test(pointer)) : [];
    wrong.value = Object.fromEntries(firstStepErrors.map(({ pointer, detail }) => [pointer, detail]));
    fields.isWritten = firstStepErrors.length === 0;
    throw reason;
  }
}
</script>

<template>
  <h1 v-if="!(fields.isWritten && kindRules)" tabindex="-1">{{ t(TEXTS.startPetition) }}</h1>
  <AskedPart v-slot="{ value: { kinds, has_roll } }" :asked="petitionsQuery">
    <p v-if="!hasSms() && !offersCheck" class="card">{{ t(TEXTS.onPaperOnly) }}</p>
    <CheckedInitiator
      v-else-if="fields.isWritten && kindRules && (prefersCheck || !hasSms())"
      :heading="TEXTS.startPetition"
      :label="TEXTS.signAndOpen"
      :submit="(headers, owner, key) => openPetition({ owner }, key, headers)"
    >
      <ReadersNote is-brief />
      <p class="small">{{ t(TEXTS.checkIsVisible) }}</p>
      <DraftCard :kind="kindRules.kind" :text="fields.text" @edit="fields.isWritten = false" />
    </CheckedInitiator>
    <PetitionerForm
      v-else-if="fields.isWritten && kindRules"
      :has-roll="has_roll"
      code-path="petition-code"
      :label="t(TEXTS.signAndOpen)"
      :advice="t(TEXTS.noCodeToOpen)"
      :submit="openPetition"
    >
      <ReadersNote is-brief />
      <template #after>
        <DraftCard :kind="kindRules.kind" :text="fields.text" @edit="fields.isWritten = false" />
      </template>
      <template v-if="offersCheck" #alternative>
        <button type="button" class="quiet" @click="prefersCheck = true">{{ t(TEXTS.byCheck) }}</button>
      </template>
    </PetitionerForm>
    <form v-else class="task" @submit.prevent="goToIdentityStep">
      <ReadersNote />
      <ChoiceField
        v-model="fields.kind"
        :label="t(TEXTS.purpose)"
        :choices="kinds.map(({ kind }) => ({ value: kind, name: t(TITLES[kind]) }))"
      />
      <template v-if="kindRules">
        <p class="card small">
          {{ t(describeThreshold(kindRules.threshold)) }}<br />
          <span class="soft" lang="zh-CN">{{ kindRules.threshold.citation.source }}</span>
        </p>
        <TextField
          v-model="fields.text"
          :label="t(TEXT_LABELS[kindRules.kind])"
          :hint="t(TEXTS.linkReaders)"
          :lines="4"
          :most="1000"
          :optional="kindRules.kind === 'first_meeting'"
          :wrong="wrong['/text']"
        />
        <template v-if="!has_roll">
          <p class="panel warn small">{{ t(TEXTS.noRoll) }}</p>
          <TextField
            v-model="fields.people"
            inputmode="numeric"
            :label="t(TEXTS.totalOwners)"
            :most="7"
            :wrong="wrong['/entitled/people']"
          />
          <TextField v-model="fields.area" :label="t(TEXTS.totalArea)" :most="20" :wrong="wrong['/entitled/area']" />
        </template>
      </template>
      <div class="foot"><button type="submit" class="button main">{{ t(TEXTS.goToNextStep) }}</button></div>
    </form>
  </AskedPart>
</template>
