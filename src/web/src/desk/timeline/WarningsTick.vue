<script setup lang="ts">
/** A checkbox for acknowledging a step's warnings. It resets whenever the warnings change. */
import { computed, ref, watch } from 'vue';
import { t } from '../../i18n/index.ts';
import './timeline.css';
import type { Warning } from './warnings.ts';
import { TEXTS } from './words.ts';

const { against } = defineProps<{ against: readonly Warning[] }>();
const emit = defineEmits<{ /** Whether all warnings have been acknowledged. */ settled: [boolean] }>();

const isTicked = ref(false);
watch(
  () => against.map(({ words }) => words.zh).join(),
  () => (isTicked.value = false),
);

const isSettled = computed(() => against.length === 0 || isTicked.value);
watch(isSettled, (value) => emit('settled', value), { immediate: true });
</script>

<template>
  <label v-if="against.length > 0" class="choice warnings-tick">
    <input v-model="isTicked" type="checkbox" @change.stop />{{ t(TEXTS.readWarnings) }}
  </label>
</template>
