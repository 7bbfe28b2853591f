<script setup lang="ts">
/** A field for choosing one office from a list that may be long. */
import { useId } from 'vue';
import { t } from '../../i18n/index.ts';
import type { Office } from './offices.ts';
import { TEXTS } from './words.ts';

defineProps<{ label: string; offices: readonly Office[]; optional?: boolean }>();
const selectedOfficeId = defineModel<string>({ required: true });
const id = useId();
</script>

<template>
  <div class="field">
    <label :for="id">{{ label }}</label>
    <select :id="id" v-model="selectedOfficeId">
      <option v-if="optional" value="">{{ t(TEXTS.noOffice) }}</option>
      <option v-for="office in offices" :key="office.id" :value="office.id" lang="zh-CN">{{ office.name }}</option>
    </select>
  </div>
</template>
