<script setup lang="ts">
/** Sets who is director and deputy, and the dates of the term. */
import { reactive, watch } from 'vue';
import SelectField from '../../base/parts/SelectField.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import DayField from './DayField.vue';
import FormDialog from '../parts/FormDialog.vue';
import PastEndField from './PastEndField.vue';
import { listSittingMembers, type Term } from './term.ts';
import './term.css';
import { TEXTS } from './words.ts';

const { community, term } = defineProps<{ community: string; term: Term }>();
const sittingMembers = listSittingMembers(term);
const listOfficeHolders = (office: string): string[] =>
  sittingMembers.filter((member) => member.office === office).map(({ id }) => id);
const fields = reactive({
  starts_on: term.starts_on,
  ends_on: term.ends_on,
  director: listOfficeHolders('director')[0] ?? '',
  deputies: listOfficeHolders('deputy'),
});
watch(
  () => fields.director,
  (director) => (fields.deputies = fields.deputies.filter((deputy) => deputy !== director)),
);

const submit = (): Promise<unknown> =>
  api.PUT('/api/v1/communities/{community}/terms/{term}', {
    params: { path: { community, term: term.id }, header: { 'If-Match': `"${term.version}"` } },
    body: fields,
  });
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="t(TEXTS.setOffices)"
    :hint="t(TEXTS.officesHint)"
    :button="t(TEXTS.saveAndPost)"
    :submit="submit"
  >
    <SelectField v-model="fields.director" :label="t(TEXTS.director)" required>
      <option v-for="member in sittingMembers" :key="member.id" :value="member.id">{{ member.name }}</option>
    </SelectField>
    <fieldset class="field">
      <legend>{{ t(TEXTS.deputies) }}</legend>
      <label v-for="member in sittingMembers" :key="member.id" class="tick">
        <input v-model="fields.deputies" type="checkbox" :value="member.id" :disabled="member.id === fields.director" />{{ member.name }}
      </label>
    </fieldset>
    <DayField v-if="!term.poll" v-model="fields.starts_on" :label="t(TEXTS.startsOn)" :wrong="wrong['starts_on']" />
    <DayField
      v-model="fields.ends_on"
      :label="t(TEXTS.endsOn)"
      :hint="t(term.notice ? TEXTS.endsHint : TEXTS.endsProposed)"
      :wrong="wrong['ends_on']"
    />
    <PastEndField :ends-on="fields.ends_on" />
    <p class="hint">{{ t(TEXTS.officesMayWait) }}</p>
  </FormDialog>
</template>
