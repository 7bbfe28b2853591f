<script setup lang="ts" generic="Value">
/** A drop-down list with its label. The slot holds its options. */
import { useId } from 'vue';

defineProps<{ label: string; hint?: string | undefined; required?: boolean }>();
const chosen = defineModel<Value>({ required: true });
const id = useId();
</script>

<template>
  <div class="field">
    <label :for="id">{{ label }}</label>
    <p v-if="hint" :id="`${id}-hint`" class="hint">{{ hint }}</p>
    <select :id="id" v-model="chosen" :required="required" :aria-describedby="hint && `${id}-hint`">
      <slot />
    </select>
  </div>
</template>
