<script setup lang="ts">
/** Shows a field for each placeholder in a draft notice. */
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import type { Answers } from './answers.ts';
import type { Gap } from './gaps.ts';
import { T } from './words.ts';

defineProps<{ gaps: readonly Gap[]; marksEmpty: boolean }>();
const answers = defineModel<Answers>({ required: true });
</script>

<template>
  <TextField
    v-for="{ key, label, example, lines, isDate } in gaps"
    :key="key"
    :model-value="answers[key] ?? ''"
    :label="say(label)"
    :hint="example ? say(example) : ''"
    :type="isDate ? 'date' : 'text'"
    :lines="lines ?? 1"
    :most="lines ? 10000 : 200"
    :wrong="marksEmpty && !answers[key]?.trim() ? say(T.unfilled) : ''"
    @update:model-value="answers = { ...answers, [key]: $event }"
  />
</template>
