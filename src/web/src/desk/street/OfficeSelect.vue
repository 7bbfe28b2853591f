<script setup lang="ts">
/** A field for choosing one office from a list that may be long. */
import SelectField from '../../base/parts/SelectField.vue';
import { t } from '../../i18n/index.ts';
import type { Office } from './offices.ts';
import { TEXTS } from './words.ts';

defineProps<{ label: string; offices: readonly Office[]; optional?: boolean }>();
const selectedOfficeId = defineModel<string>({ required: true });
</script>

<template>
  <SelectField v-model="selectedOfficeId" :label="label">
    <option v-if="optional" value="">{{ t(TEXTS.noOffice) }}</option>
    <option v-for="office in offices" :key="office.id" :value="office.id" lang="zh-CN">{{ office.name }}</option>
  </SelectField>
</template>
