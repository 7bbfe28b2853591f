<script setup lang="ts">
/**
 * The form for responding to a consultation. Its button names the respondent, and the slot holds the fields and text.
 */
import { shallowRef, watch } from 'vue';
import type { Form } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import { validateResponseInput, type ResponseInput } from './answers.ts';
import type { NamedList } from './list.ts';
import { describeSkippedQuestion, submitLabel, TEXTS } from './words.ts';

const { list, input, name } = defineProps<{
  list: NamedList;
  input: ResponseInput;
  form: Form;
  /** The respondent's name. If unset, the button goes to the sign-in step. */
  name: string | undefined;
  isChange?: boolean;
  /** True after the sign-in step, when the owner may wrongly believe that their response has already been sent. */
  isResumed?: boolean;
}>();
const emit = defineEmits<{ send: []; cancel: [] }>();

const complaint = shallowRef<Bilingual>();
watch(
  () => input,
  () => (complaint.value = undefined),
  { deep: true },
);

/**
 * The button is always visible, so the owner may not have seen a question further down. `submit` therefore scrolls once
 * to the first unanswered question, and remembers it here.
 */
let lastSkippedIndex = -1;
function submit(): void {
  const skippedIndex = input.choices.indexOf('');
  complaint.value = validateResponseInput(list, input);
  if (!complaint.value) {
    if (!name || skippedIndex < 0 || skippedIndex === lastSkippedIndex) return emit('send');
    lastSkippedIndex = skippedIndex;
    complaint.value = describeSkippedQuestion(skippedIndex + 1);
  }
  if (complaint.value !== TEXTS.tooLong) document.querySelectorAll('.question')[skippedIndex]?.scrollIntoView();
}
</script>

<template>
  <form class="task" novalidate @submit.prevent="submit">
    <slot />
    <FormProblem :problem="form.problem.value" />
    <div class="foot" :class="{ two: isChange }">
      <p v-if="complaint" class="panel bad" role="alert">{{ t(complaint) }}</p>
      <p v-else-if="isResumed" class="reminder small is-warn centre" role="alert"><b>{{ t(TEXTS.notSentYet) }}</b></p>
      <button v-if="isChange" type="button" class="button" @click="emit('cancel')">{{ t(TEXTS.cancel) }}</button>
      <button type="submit" class="button main" :disabled="form.sending.value">
        {{ t(name ? submitLabel(list.purpose, name) : TEXTS.toIdentity) }}
      </button>
    </div>
  </form>
</template>
