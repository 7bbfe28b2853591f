<script setup lang="ts">
/** A field for a date, such as `2027-05-31`. */
import { useId } from 'vue';

const { latest = '9999-12-31' } = defineProps<{
  label: string;
  hint?: string;
  wrong?: string | undefined;
  latest?: string;
}>();
const day = defineModel<string>({ required: true });
const id = useId();
</script>

<template>
  <div class="field" :class="{ wrong }">
    <label :for="id">{{ label }}</label>
    <p v-if="hint" class="hint">{{ hint }}</p>
    <input :id="id" v-model="day" type="date" :max="latest" required :aria-invalid="wrong ? true : undefined" />
    <p v-if="wrong" class="complaint">
      <span aria-hidden="true">✗ </span>{{ wrong }}
    </p>
  </div>
</template>
