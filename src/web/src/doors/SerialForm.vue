<script setup lang="ts">
/** Takes the twelve digits on an owner's screen, and reports them as soon as they are complete. */
import { ref, watch } from 'vue';
import CodeField from '../base/CodeField.vue';
import { COMMON_TEXTS } from '../base/words.ts';
import { readSerial } from '../desk/checks/serial.ts';
import { t, type Bilingual } from '../i18n/index.ts';

defineProps<{ label: Bilingual; hasFailed: boolean }>();
const emit = defineEmits<{ serial: [string] }>();

const typed = ref('');
function report(): void {
  const serial = readSerial(typed.value);
  if (serial) emit('serial', serial);
}
watch(typed, report);
</script>

<template>
  <form @submit.prevent="report">
    <CodeField v-model="typed" :label="t(label)" :most="16" is-numeric />
    <button v-if="hasFailed && readSerial(typed)" type="submit" class="button">{{ t(COMMON_TEXTS.again) }}</button>
  </form>
</template>
