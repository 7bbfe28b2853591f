<script setup lang="ts" generic="T extends string">
/** Asks why, and then does something that cannot be taken back. */
import { ref } from 'vue';
import type { Said } from '../../audit/said.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import DialogFrame from '../parts/DialogFrame.vue';
import { W } from '../words.ts';

const { heading, note, why, reasons, name, act } = defineProps<{
  heading: Said;
  /** What happens, and what can no longer be changed. */
  note: Said;
  /** The question for the reason; without it the first one counts. */
  why?: Said;
  reasons: readonly { readonly value: T; readonly name: Said }[];
  /** On the button. */
  name: Said;
  /** `headers` let the service recognise the same attempt after a lost answer. */
  act: (reason: T, headers: Readonly<Record<string, string>>) => Promise<void>;
}>();
const emit = defineEmits<{ close: []; done: [] }>();
const chosen = ref('');
const { sending, problem, wrong, key, send } = useForm();

const go = (): Promise<void> =>
  send(async () => {
    const reason = reasons.find(({ value }) => value === chosen.value) ?? reasons[0];
    if (!reason) return;
    await act(reason.value, key(reason.value));
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="say(heading)" @close="$emit('close')">
    <form @submit.prevent="go">
      <FormProblem :problem="problem" />
      <p class="panel warn">{{ say(note) }}</p>
      <ChoiceField
        v-if="why"
        v-model="chosen"
        :label="say(why)"
        :choices="reasons.map((own) => ({ value: own.value, name: say(own.name) }))"
        :wrong="wrong['because']"
      />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending">{{ say(name) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
