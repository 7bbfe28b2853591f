<script setup lang="ts">
/** A dialog with one form. It emits `done` when `submit` succeeds. */
import { useForm, type Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import DialogFrame from '../parts/DialogFrame.vue';
import { W } from '../words.ts';

const { submit, hint = '' } = defineProps<{
  heading: string;
  hint?: string;
  button: string;
  submit: (key: Form['key']) => Promise<unknown>;
}>();
const emit = defineEmits<{ close: []; done: [] }>();
defineSlots<{ default(props: { wrong: Form['wrong'] }): unknown }>();
const { sending, problem, wrong, key, send } = useForm();

const submitForm = (): Promise<void> =>
  send(async () => {
    await submit(key);
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="heading" :hint="hint" @close="$emit('close')">
    <form @submit.prevent="submitForm">
      <FormProblem :problem="problem" />
      <slot :wrong="wrong" />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending">{{ button }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
