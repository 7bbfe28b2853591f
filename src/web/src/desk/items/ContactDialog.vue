<script setup lang="ts">
/** Edits the contact for owners, which appears on slips, notices and the voting page. */
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api, type Versioned } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import StaleNote from '../parts/StaleNote.vue';
import { DESK_TEXTS } from '../words.ts';
import { checkMobile } from './contact.ts';
import { usePollEdition } from './poll.ts';
import { TEXTS } from './words.ts';

const { own } = defineProps<{ own: Versioned<Schema<'Poll'>> }>();

/** Converts the contact to form fields, with one line per ballot box. */
function fieldsOf({ contact }: Schema<'Poll'>) {
  const { name = '', phone = '', place = '', hours = '', boxes = [] } = contact ?? {};
  return { name, phone, place, hours, boxes: boxes.join('\n') };
}
type Fields = ReturnType<typeof fieldsOf>;
const listLines = ({ name, phone, place, hours, boxes }: Fields): string[] =>
  [name, phone, place, hours, boxes && t(TEXTS.boxesSaid) + boxes].filter(Boolean);

const { draft, theirs, save, take } = usePollEdition('contact', own, fieldsOf);

async function saveContact(): Promise<void> {
  const { name, phone, place, hours, boxes } = draft.fields;
  checkMobile(phone);

  const lines = boxes
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  const body = {
    name: name.trim(),
    phone: phone.trim(),
    place: place.trim(),
    ...(hours.trim() && { hours: hours.trim() }),
    boxes: lines,
  };

  await save((params) => api.PUT('/api/v1/communities/{community}/polls/{poll}/contact', { params, body }));

  draft.clear();
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong, problem }"
    :heading="t(TEXTS.contact)"
    :submit="saveContact"
    :button="t(DESK_TEXTS.save)"
    custom-problem
  >
    <StaleNote v-if="theirs" :theirs="listLines(theirs)" :mine="listLines(draft.fields)" @take="take" />
    <FormProblem v-if="problem?.code !== 'stale'" :problem="problem" />
    <p class="soft">{{ t(TEXTS.contactPublic) }}</p>
    <TextField
      v-model="draft.fields.name"
      :label="t(TEXTS.name)"
      :hint="t(TEXTS.nameHint)"
      :most="19"
      :wrong="wrong['name']"
    />
    <TextField
      v-model="draft.fields.phone"
      type="tel"
      autocomplete="off"
      :label="t(TEXTS.phone)"
      :hint="t(TEXTS.phoneHint)"
      :most="19"
      :wrong="wrong['phone']"
    />
    <TextField
      v-model="draft.fields.place"
      :label="t(TEXTS.place)"
      :hint="t(TEXTS.placeHint)"
      :most="40"
      :wrong="wrong['place']"
    />
    <TextField
      v-model="draft.fields.hours"
      :label="t(TEXTS.hours)"
      :hint="t(TEXTS.hoursHint)"
      :most="40"
      :wrong="wrong['hours']"
      optional
    />
    <TextField
      v-model="draft.fields.boxes"
      :label="t(TEXTS.boxes)"
      :hint="t(TEXTS.boxesHint)"
      :lines="3"
      :wrong="wrong['boxes']"
      optional
    />
  </FormDialog>
</template>
