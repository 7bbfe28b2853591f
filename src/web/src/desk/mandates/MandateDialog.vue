<script setup lang="ts">
/**
 * Records a proxy, a guardian or assisted voting. The user first finds the flat and checks its owner, then enters the
 * signed form and uploads its scan.
 */
import { reactive, shallowRef, useId, useTemplateRef } from 'vue';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { SCANS, uploadDocuments } from '../documents.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import FormActions from '../parts/FormActions.vue';
import TimeField from '../parts/TimeField.vue';
import { findFlatCard } from '../roll/voters.ts';
import { closeOf } from '../timeline/dates.ts';
import { tell } from '../told.ts';
import { refuseFields } from '../validate.ts';
import { labelled } from '../words.ts';
import { KINDS, TEXTS, type Kind } from './words.ts';

const { own, kind } = defineProps<{ own: Schema<'Poll'>; kind: Kind }>();
const emit = defineEmits<{ close: [] }>();
const path = { community: own.community, poll: own.id };
const { sending, problem, wrong, key, send } = useForm();

// These fields are not saved as a draft, because an ID number must not be stored in the browser.
const fields = reactive({
  room: '',
  agent: '',
  idNumber: '',
  first: '',
  second: '',
  staff: '',
  scope: '',
  items: own.items.map((_, index) => index),
  until: closeOf(own) ?? '',
});
const voter = shallowRef<Schema<'SlipListed'>>();
const recorded = shallowRef<Schema<'MandateShown'>>();
const id = useId();
const scanInput = useTemplateRef<HTMLInputElement>('files');

const findVoter = (): Promise<void> =>
  send(async () => {
    const flatDetails = await findFlatCard(own.community, fields.room);
    voter.value = flatDetails?.polls.find(({ poll }) => poll === own.id)?.slip;
    if (!voter.value) refuseFields(TEXTS.noVoter, [{ pointer: '/unit', detail: t(TEXTS.noVoter) }]);
  });

function makeBody(number: number): Schema<'NewMandate'> {
  const agent = { agent: fields.agent, id_number: fields.idNumber };
  const staff = { property_staff: fields.staff === 'yes' };

  if (kind === 'help') return { kind, number, witnesses: [fields.first, fields.second], ...staff };
  return kind === 'guardian'
    ? { kind, number, ...agent }
    : {
        kind,
        number,
        ...agent,
        ...staff,
        items: fields.items,
        instructed: fields.scope === 'instructed',
        until: fields.until,
      };
}

const record = (number: number): Promise<void> =>
  send(async () => {
    const body = makeBody(number);
    recorded.value ??= await api.POST('/api/v1/communities/{community}/polls/{poll}/mandates', {
      params: { path, header: key(body) },
      body,
    });
    await uploadDocuments({ ...path, folder: recorded.value.folder }, [...(scanInput.value?.files ?? [])]);

    tell(labelled(TEXTS.recorded, room(recorded.value.address)));
    emit('close');
  });
</script>

<template>
  <DialogFrame :heading="t(KINDS[kind].record)" @close="$emit('close')">
    <form v-if="!voter" @submit.prevent="findVoter">
      <p>{{ t(KINDS[kind].means) }}</p>
      <TextField
        v-model="fields.room"
        :label="t(TEXTS.room)"
        :hint="t(TEXTS.roomHint)"
        :most="60"
        :wrong="wrong['unit'] ?? problem?.message"
      />
      <FormActions :label="t(TEXTS.find)" :disabled="sending" @cancel="$emit('close')" />
    </form>
    <form v-else @submit.prevent="record(voter.number)">
      <p lang="zh-CN"><strong>{{ t(room(voter.address)) }} {{ voter.name }}</strong></p>
      <template v-if="!recorded">
        <div v-if="kind === 'help'" class="fields-row">
          <TextField v-model="fields.first" :label="`${t(TEXTS.witness)} 1`" :most="40" />
          <TextField v-model="fields.second" :label="`${t(TEXTS.witness)} 2`" :most="40" :wrong="wrong['witnesses']" />
        </div>
        <div v-else class="fields-row">
          <TextField v-model="fields.agent" :label="t(TEXTS.agent)" :most="40" :wrong="wrong['agent']" />
          <TextField
            v-model="fields.idNumber"
            :label="t(TEXTS.idNumber)"
            :hint="t(TEXTS.idHint)"
            :most="40"
            :wrong="wrong['id_number']"
          />
        </div>
        <ChoiceField
          v-if="kind !== 'guardian'"
          v-model="fields.staff"
          class="inline"
          :label="t(TEXTS.staff)"
          :choices="toChoices({ no: TEXTS.no, yes: TEXTS.yes })"
        />
        <template v-if="kind === 'proxy'">
          <fieldset class="field" :class="{ wrong: wrong['items'] }">
            <legend>{{ t(TEXTS.items) }}</legend>
            <label v-for="(item, index) in own.items" :key="index" class="choice">
              <input v-model="fields.items" type="checkbox" :value="index" />
              <span lang="zh-CN">{{ item.title }}</span>
            </label>
            <p v-if="wrong['items']" class="complaint">✗ {{ wrong['items'] }}</p>
            <p v-else-if="fields.items.length < own.items.length" class="panel warn">{{ t(TEXTS.partly) }}</p>
          </fieldset>
          <ChoiceField
            v-model="fields.scope"
            class="inline"
            :label="t(TEXTS.scope)"
            :choices="toChoices({ free: TEXTS.free, instructed: TEXTS.instructed })"
          />
          <TimeField v-model="fields.until" :label="t(TEXTS.until)" ends :wrong="wrong['until']" />
        </template>
      </template>
      <p v-else-if="!sending" class="panel warn">{{ t(TEXTS.scanAgain) }}</p>
      <div class="field">
        <label :for="id">{{ t(KINDS[kind].paper) }}</label>
        <input :id="id" ref="files" type="file" multiple required :accept="SCANS" />
      </div>
      <FormProblem :problem="problem" />
      <FormActions :label="t(TEXTS.record)" :disabled="sending" @cancel="$emit('close')" />
    </form>
  </DialogFrame>
</template>
