<script setup lang="ts">
/** Chooses who convenes the meeting. */
import { useId } from 'vue';
import { CONVENERS, type Convener } from '../../base/conveners.ts';
import { t } from '../../i18n/index.ts';
import { TEXTS } from './words.ts';

defineProps<{
  /** Replaces the default label and hides the hint, for forms that are not about a meeting. */
  label?: string;
}>();
const convener = defineModel<Convener>({ required: true });
const id = useId();
</script>

<template>
  <div class="field">
    <label :for="id">{{ label ?? t(TEXTS.convener) }}</label>
    <p v-if="!label" :id="`${id}-hint`" class="hint">{{ t(TEXTS.convenerHint) }}</p>
    <select :id="id" v-model="convener" :aria-describedby="label ? undefined : `${id}-hint`">
      <option v-for="(name, value) in CONVENERS" :key="value" :value="value">{{ t(name) }}</option>
    </select>
  </div>
</template>
