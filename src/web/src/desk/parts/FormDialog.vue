<script setup lang="ts">
/** A dialog with one form. It emits `done` when `submit` succeeds, and shows the error when it fails. */
import type { IconNode } from 'lucide';
import type { Form } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { DESK_TEXTS } from '../words.ts';
import DialogFrame from './DialogFrame.vue';

const { submit } = defineProps<{
  heading: string;
  hint?: string | undefined;
  icon?: IconNode | undefined;
  /** Explains the consequences, above the fields. */
  warning?: string;
  /** The label of the submit button, if it differs from the heading. */
  button?: string;
  /** Replaces "Cancel" as the label of the button that closes the dialog. */
  closeLabel?: string | undefined;
  /** Styles the submit button as a destructive action. */
  danger?: boolean;
  /** Disables the submit button. */
  disabled?: boolean;
  /** Turns off the browser's own validation. */
  novalidate?: boolean;
  /** Shows the error below the fields instead of above them. */
  problemBelow?: boolean;
  /** Leaves it to the default slot to show the error, for example to explain an edit conflict. */
  customProblem?: boolean;
  submit: (key: Form['key']) => Promise<unknown>;
}>();
const emit = defineEmits<{ close: []; done: [] }>();
defineSlots<{
  default(props: { wrong: Form['wrong']; problem: Form['problem']['value'] }): unknown;
  /** Extra content next to the buttons. */
  actions?(): unknown;
}>();
const [submitForm, { sending, problem, wrong, key }] = useAction(async () => {
  await submit(key);
  emit('done');
});
</script>

<template>
  <DialogFrame :heading="heading" :hint="hint" :icon="icon" @close="$emit('close')">
    <!-- The dialog may be nested in another form, which must not receive the event. -->
    <form :novalidate="novalidate" @submit.prevent.stop="submitForm">
      <FormProblem v-if="!problemBelow && !customProblem" :problem="problem" />
      <p v-if="warning" class="panel warn">{{ warning }}</p>
      <slot :wrong="wrong" :problem="problem" />
      <FormProblem v-if="problemBelow" :problem="problem" />
      <div class="actions">
        <button type="submit" class="button" :class="danger ? 'danger' : 'main'" :disabled="sending || disabled">
          {{ button ?? heading }}
        </button>
        <button type="button" class="button" @click="$emit('close')">{{ closeLabel ?? t(DESK_TEXTS.cancel) }}</button>
        <slot name="actions" />
      </div>
    </form>
  </DialogFrame>
</template>
