<script setup lang="ts" generic="T extends string">
/** Asks for confirmation, and optionally a reason, before an action that cannot be undone. */
import { ref } from 'vue';
import type { Form } from '../../base/form.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import FormDialog from '../parts/FormDialog.vue';

const { heading, note, why, reasons, name, act } = defineProps<{
  heading: Bilingual;
  /** Explains the consequences of the action. */
  note: Bilingual;
  /** The label of the reason field. If it is omitted, the field is hidden and the first reason is used. */
  why?: Bilingual;
  reasons: readonly { readonly value: T; readonly name: Bilingual }[];
  /** The label of the submit button. */
  name: Bilingual;
  /** Performs the action. `headers` holds the idempotency key, which makes retries safe. */
  act: (reason: T, headers: Readonly<Record<string, string>>) => Promise<void>;
}>();
const chosenReason = ref('');

async function submit(key: Form['key']): Promise<void> {
  const reason = reasons.find(({ value }) => value === chosenReason.value) ?? reasons[0];
  if (reason) await act(reason.value, key(reason.value));
}
</script>

<template>
  <FormDialog v-slot="{ wrong }" :heading="t(heading)" :button="t(name)" :submit="submit">
    <p class="panel warn">{{ t(note) }}</p>
    <ChoiceField
      v-if="why"
      v-model="chosenReason"
      :label="t(why)"
      :choices="reasons.map((reason) => ({ value: reason.value, name: t(reason.name) }))"
      :wrong="wrong['because']"
    />
  </FormDialog>
</template>
