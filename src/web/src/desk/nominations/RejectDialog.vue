<script setup lang="ts">
/** Asks a reviewer why a nominee does not qualify. */
import type { FieldProblem } from '../../base/api.ts';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { REASONS } from '../../public/nominations/words.ts';
import FormDialog from '../parts/FormDialog.vue';
import { refuseFields } from '../validate.ts';
import ChangeProblem from './ChangeProblem.vue';
import { TEXTS } from './words.ts';

const { reject } = defineProps<{ heading: string; button: string; reject: () => Promise<void> }>();
defineEmits<{ stale: [] }>();
const reasons = defineModel<string[]>('reasons', { required: true });
const note = defineModel<string>('note', { required: true });

/** These reasons are too general on their own, so the reviewer must add a note. */
const REASONS_NEEDING_NOTE = ['untrue_statement', 'objection_upheld', 'local_rule'];

function validate(): readonly FieldProblem[] {
  if (reasons.value.length === 0) return [{ pointer: '/reasons', detail: t(TEXTS.chooseReason) }];

  const needsNote = reasons.value.some((reason) => REASONS_NEEDING_NOTE.includes(reason));
  return needsNote && note.value.trim() === '' ? [{ pointer: '/note', detail: t(TEXTS.noteNeeded) }] : [];
}

async function submit(): Promise<void> {
  refuseFields(TEXTS.fix, validate());
  await reject();
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong, problem }"
    :heading="heading"
    :button="button"
    :submit="submit"
    novalidate
    custom-problem
  >
    <fieldset class="field" :class="{ wrong: wrong['reasons'] }">
      <legend>{{ t(TEXTS.reasons) }}</legend>
      <p v-if="wrong['reasons']" class="complaint">
        <span aria-hidden="true">✗ </span>{{ wrong['reasons'] }}
      </p>
      <div class="rejection-reasons">
        <label v-for="(name, reason) in REASONS" :key="reason" class="tick">
          <input v-model="reasons" type="checkbox" :value="reason" />{{ t(name) }}
        </label>
      </div>
    </fieldset>
    <TextField
      v-model="note"
      :label="t(TEXTS.note)"
      :hint="t(TEXTS.noteHint)"
      :lines="2"
      :most="1000"
      optional
      :wrong="wrong['note']"
    />
    <ChangeProblem :problem="problem" @stale="$emit('stale')" />
  </FormDialog>
</template>
