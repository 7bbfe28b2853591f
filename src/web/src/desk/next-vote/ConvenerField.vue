<script setup lang="ts">
/** Chooses who convenes the meeting. */
import { CONVENERS, type Convener } from '../../base/conveners.ts';
import SelectField from '../../base/parts/SelectField.vue';
import { t } from '../../i18n/index.ts';
import { TEXTS } from './words.ts';

defineProps<{
  /** Replaces the default label and hides the hint, for forms that are not about a meeting. */
  label?: string;
}>();
const convener = defineModel<Convener>({ required: true });
</script>

<template>
  <SelectField v-model="convener" :label="label ?? t(TEXTS.convener)" :hint="label ? undefined : t(TEXTS.convenerHint)">
    <option v-for="(name, value) in CONVENERS" :key="value" :value="value">{{ t(name) }}</option>
  </SelectField>
</template>
