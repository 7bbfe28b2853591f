<script setup lang="ts">
/** The screen for entering a paper nomination form (录入纸质报名) and its photo in one step. */
import { computed, onBeforeUnmount, ref, shallowRef } from 'vue';
import type { FieldProblem } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import TickField from '../../base/parts/TickField.vue';
import { asRefused, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import PhotoPick from '../../public/parts/PhotoPick.vue';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import { refuseFields } from '../validate.ts';
import { loadWork } from '../work.ts';
import { TEXTS } from './form-words.ts';
import type { ListedVoter } from '../parts/listed-voter.ts';
import FormPart from './FormPart.vue';
import NominationReceipt from './NominationReceipt.vue';
import './nominations.css';
import { candidatesPath } from './nominations.ts';
import { validatePaperForm, newForm, toForm, toSignedForm, type RecordedNomination } from './paper.ts';
import RecommenderField from './RecommenderField.vue';
import { sendIdentity, sendPhoto } from './requests.ts';
import { TEXTS as NOMINATION_TEXTS } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const path = { community, poll };

const emptyEntry = {
  ...newForm(),
  origin: 'self_nominated' as 'self_nominated' | 'owners' | 'body' | '',
  body: '',
  voters: [] as readonly ListedVoter[],
  name: '',
  building: '',
  stair: '',
  room: '',
  phone: '',
  signed: '' as 'yes' | 'no' | '',
};
const { fields, clear } = useDraft(`nomination/${poll}`, emptyEntry);
/** The ID number is sensitive, so it is never saved in the draft. */
const idNumber = ref('');
const wasSeenInPerson = ref(false);
const isSelfNominated = computed(() => fields.origin === 'self_nominated');
const signed = computed(() => isSelfNominated.value || fields.signed === 'yes');

const photo = shallowRef<File>();
const previewUrl = ref('');
function selectPhoto(file: File | undefined): void {
  if (previewUrl.value) URL.revokeObjectURL(previewUrl.value);
  photo.value = file;
  previewUrl.value = file ? URL.createObjectURL(file) : '';
}
onBeforeUnmount(() => selectPhoto(undefined));

const { sending, problem, wrong, key, send } = useForm('form/');
const createdNomination = shallowRef<RecordedNomination>();

function validate(): readonly FieldProblem[] {
  const problems: FieldProblem[] = [];
  const check = (isValid: boolean, field: string, detail: string): void =>
    void (isValid || problems.push({ pointer: `/${field}`, detail }));

  if (fields.origin === 'owners') check(fields.voters.length > 0, 'origin/voters', t(TEXTS.noRecommender));
  if (fields.origin === 'body') check(fields.body.trim() !== '', 'origin/name', t(TEXTS.empty));
  check(fields.name.trim() !== '', 'name', t(TEXTS.empty));
  check(fields.room.trim() !== '', 'unit/room', t(TEXTS.empty));
  if (!isSelfNominated.value) check(fields.signed !== '', 'signed', t(TEXTS.choose));
  problems.push(...validatePaperForm(fields, signed.value));
  if (signed.value) check(wasSeenInPerson.value, 'present', t(TEXTS.notPresent));

  return problems;
}

function buildOrigin(): Schema<'NominationOrigin'> {
  if (fields.origin === 'owners')
    return { type: 'owners', voters: fields.voters.map(({ number }) => number).sort((one, other) => one - other) };
  if (fields.origin === 'body') return { type: 'body', name: fields.body.trim() };
  return { type: 'self_nominated' };
}

/** Creates the nomination, then adds the consent of a recommended nominee and the photo, which both need its ID. */
const save = (): Promise<void> =>
  send(async () => {
    refuseFields(TEXTS.fix, validate());

    const signedForm = toSignedForm(fields);
    const unit = { building: fields.building.trim(), stair: fields.stair.trim(), room: fields.room.trim() };
    const body: Schema<'NewNomination'> = {
      origin: buildOrigin(),
      name: fields.name.trim(),
      unit,
      phone: fields.phone.trim() || null,
      id_number: idNumber.value.trim() || null,
      form: toForm(fields, signed.value),
    };

    const access = await api.POST('/api/v1/communities/{community}/polls/{poll}/nominations', {
      params: { path, header: key(body) },
      body,
    });

    // A new nomination has version 1.
    const created: RecordedNomination = {
      ...access,
      version: '"1"',
      name: fields.name.trim(),
      agreed: signed.value,
      consentProblem: '',
      photoProblem: '',
    };
    const nomination = { ...path, nomination: access.id };

    try {
      if (!isSelfNominated.value && signed.value) {
        const identified = await sendIdentity(nomination, created.version, signedForm);
        created.version = identified.version;
      }
    } catch (reason) {
      created.consentProblem = asRefused(reason).message;
    }

    try {
      if (photo.value && signed.value && !created.consentProblem)
        await sendPhoto(nomination, created.version, photo.value);
    } catch (reason) {
      created.photoProblem = asRefused(reason).message;
    }

    createdNomination.value = created;
    clear();
    idNumber.value = '';
    wasSeenInPerson.value = false;
    selectPhoto(undefined);
    window.scrollTo(0, 0);
    await loadWork();
  });
</script>

<template>
  <NominationReceipt
    v-if="createdNomination"
    v-bind="path"
    :made="createdNomination"
    @another="createdNomination = undefined"
  />
  <form v-else class="paper-form" novalidate @submit.prevent="save">
    <p class="back"><RouterLink :to="candidatesPath(path)">← {{ t(NOMINATION_TEXTS.all) }}</RouterLink></p>
    <h1>{{ t(TEXTS.heading) }}</h1>
    <p class="soft">{{ t(TEXTS.intro) }}</p>
    <section class="card">
      <h2>{{ t(TEXTS.who) }}</h2>
      <ChoiceField
        v-model="fields.origin"
        class="inline"
        :label="t(TEXTS.how)"
        :choices="toChoices({ self_nominated: TEXTS.self, owners: TEXTS.owners, body: TEXTS.body })"
        :wrong="wrong['origin']"
      />
      <RecommenderField
        v-if="fields.origin === 'owners'"
        v-model="fields.voters"
        v-bind="path"
        :wrong="wrong['origin/voters']"
      />
      <TextField
        v-if="fields.origin === 'body'"
        v-model="fields.body"
        :label="t(TEXTS.bodyName)"
        :hint="t(TEXTS.bodyHint)"
        :most="60"
        :wrong="wrong['origin/name']"
      />
      <div class="short-fields">
        <TextField
          v-model="fields.name"
          :label="t(TEXTS.name)"
          :most="60"
          :wrong="wrong['name'] && (fields.name.trim() ? t(TEXTS.notOnRoll) : wrong['name'])"
        />
        <TextField
          v-model="fields.phone"
          :label="t(TEXTS.phone)"
          type="tel"
          autocomplete="off"
          optional
          :wrong="wrong['phone']"
        />
      </div>
      <div class="short-fields">
        <TextField
          v-model="fields.building"
          :label="t(TEXTS.building)"
          :most="40"
          optional
          :wrong="wrong['unit/building']"
        />
        <TextField v-model="fields.stair" :label="t(TEXTS.stair)" :most="40" optional :wrong="wrong['unit/stair']" />
        <TextField
          v-model="fields.room"
          :label="t(TEXTS.room)"
          :most="40"
          :wrong="wrong['unit/room'] ?? wrong['unit']"
        />
      </div>
      <FoldPart :title="t(TEXTS.rare)">
        <TextField
          v-model="idNumber"
          :label="t(TEXTS.idNumber)"
          :hint="t(TEXTS.idHint)"
          :most="40"
          optional
          :wrong="wrong['id_number']"
        />
        <TextField
          v-model="fields.surname"
          :label="t(TEXTS.surname)"
          :hint="t(TEXTS.surnameHint)"
          :most="1"
          inputmode="numeric"
          optional
          :wrong="wrong['surname']"
        />
      </FoldPart>
      <template v-if="!isSelfNominated">
        <ChoiceField
          v-model="fields.signed"
          class="inline"
          :label="t(TEXTS.consentAsk)"
          :choices="toChoices({ yes: TEXTS.signedYes, no: TEXTS.signedNo })"
          :wrong="wrong['signed']"
        />
        <p v-if="fields.signed === 'no'" class="panel">{{ t(TEXTS.notYetNote) }}</p>
      </template>
      <FormPart :model-value="fields" :wrong="wrong" :signed="signed" />
      <template v-if="signed">
        <TickField v-model="wasSeenInPerson" :wrong="wrong['present']">{{ t(TEXTS.present) }}</TickField>
        <h2>{{ t(TEXTS.photo) }}</h2>
        <p class="hint">{{ t(TEXTS.photoHint) }}</p>
        <p v-if="previewUrl" class="beside">
          <img :src="previewUrl" :alt="t(TEXTS.photo)" class="portrait" />
          <button type="button" class="small-button" @click="selectPhoto(undefined)">{{ t(TEXTS.photoOther) }}</button>
        </p>
        <PhotoPick v-else camera="environment" @picked="selectPhoto" />
      </template>
    </section>
    <div class="actions kept">
      <FormProblem :problem="problem" />
      <button type="submit" class="button main" :disabled="sending">
        {{ t(sending ? TEXTS.saving : TEXTS.save) }}
      </button>
    </div>
  </form>
</template>
