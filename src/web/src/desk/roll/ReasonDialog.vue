<script setup lang="ts" generic="T extends string">
/** Asks for confirmation, and optionally a reason, before an action that cannot be undone. */
import { ref } from 'vue';
import type { Said } from '../../audit/said.ts';
import type { Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormDialog from '../parts/FormDialog.vue';

const { heading, note, why, reasons, name, act } = defineProps<{
  heading: Said;
  /** Explains the consequences of the action. */
  note: Said;
  /** The label of the reason field. If it is omitted, the field is hidden and the first reason is used. */
  why?: Said;
  reasons: readonly { readonly value: T; readonly name: Said }[];
  /** The label of the submit button. */
  name: Said;
  /** Performs the action. `headers` holds the idempotency key, which makes retries safe. */
  act: (reason: T, headers: Readonly<Record<string, string>>) => Promise<void>;
}>();
const emit = defineEmits<{ close: []; done: [] }>();
const chosenReason = ref('');

async function submit(key: Form['key']): Promise<void> {
  const reason = reasons.find(({ value }) => value === chosenReason.value) ?? reasons[0];
  if (!reason) return;
  await act(reason.value, key(reason.value));
  emit('done');
}
</script>

<template>
  <FormDialog v-slot="{ wrong }" :heading="say(heading)" :button="say(name)" :submit="submit" @close="$emit('close')">
    <p class="panel warn">{{ say(note) }}</p>
    <ChoiceField
      v-if="why"
      v-model="chosenReason"
      :label="say(why)"
      :choices="reasons.map((reason) => ({ value: reason.value, name: say(reason.name) }))"
      :wrong="wrong['because']"
    />
  </FormDialog>
</template>
