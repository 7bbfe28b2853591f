<script setup lang="ts">
/** Chooses who convenes the meeting. */
import { useId } from 'vue';
import { CONVENERS, type Convener } from '../../base/conveners.ts';
import { say } from '../../base/lang.ts';
import { T } from './words.ts';

defineProps<{
  /** Replaces the default label and hides the hint, for forms that are not about a meeting. */
  label?: string;
}>();
const convener = defineModel<Convener>({ required: true });
const id = useId();
</script>

<template>
  <div class="field">
    <label :for="id">{{ label ?? say(T.convener) }}</label>
    <p v-if="!label" :id="`${id}-hint`" class="hint">{{ say(T.convenerHint) }}</p>
    <select :id="id" v-model="convener" :aria-describedby="label ? undefined : `${id}-hint`">
      <option v-for="(name, value) in CONVENERS" :key="value" :value="value">{{ say(name) }}</option>
    </select>
  </div>
</template>
