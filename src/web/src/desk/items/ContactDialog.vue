<script setup lang="ts">
/** Edits the contact for owners, which appears on slips, notices and the voting page. */
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api, versioned, type Versioned } from '../client.ts';
import { useDraft } from '../draft.ts';
import FormDialog from '../parts/FormDialog.vue';
import { sourceOf, useEdition } from '../parts/edition.ts';
import StaleNote from '../parts/StaleNote.vue';
import { DESK_TEXTS } from '../words.ts';
import { checkMobile } from './contact.ts';
import { TEXTS } from './words.ts';

const { community, poll, own } = defineProps<{ community: string; poll: string; own: Versioned<Schema<'Poll'>> }>();
defineEmits<{ close: []; done: [] }>();
const path = { community, poll };

/** Converts the contact to form fields, with one line per ballot box. */
function fieldsOf({ contact }: Schema<'Poll'>) {
  const { name = '', phone = '', place = '', hours = '', boxes = [] } = contact ?? {};
  return { name, phone, place, hours, boxes: boxes.join('\n') };
}
type Fields = ReturnType<typeof fieldsOf>;
const toVersionedFields = ({ value, version }: Versioned<Schema<'Poll'>>): Versioned<Fields> => ({
  value: fieldsOf(value),
  version,
});
const listLines = ({ name, phone, place, hours, boxes }: Fields): string[] =>
  [name, phone, place, hours, boxes && t(TEXTS.boxesSaid) + boxes].filter(Boolean);

const initialFields = fieldsOf(own.value);
const draft = useDraft(`poll/${poll}/contact`, { ...initialFields, from: sourceOf(initialFields) });
const { theirs, save, take } = useEdition(toVersionedFields(own), draft.fields, async () =>
  toVersionedFields(await versioned.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path } })),
);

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

  await save(async (version) => {
    await api.PUT('/api/v1/communities/{community}/polls/{poll}/contact', {
      params: { path, header: { 'If-Match': version } },
      body,
    });
    return undefined;
  });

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
    @done="$emit('done')"
    @close="$emit('close')"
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
