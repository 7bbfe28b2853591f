<script setup lang="ts">
/** Shows a field for each placeholder in a draft notice. */
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import type { Answers } from './answers.ts';
import type { Gap } from './gaps.ts';
import { TEXTS } from './words.ts';

defineProps<{ gaps: readonly Gap[]; marksEmpty: boolean }>();
const answers = defineModel<Answers>({ required: true });
</script>

<template>
  <TextField
    v-for="{ key, label, example, lines, isDate } in gaps"
    :key="key"
    :model-value="answers[key] ?? ''"
    :label="t(label)"
    :hint="example ? t(example) : ''"
    :type="isDate ? 'date' : 'text'"
    :lines="lines ?? 1"
    :most="lines ? 10000 : 200"
    :wrong="marksEmpty && !answers[key]?.trim() ? t(TEXTS.unfilled) : ''"
    @update:model-value="answers = { ...answers, [key]: $event }"
  />
</template>
