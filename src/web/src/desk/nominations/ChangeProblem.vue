<script setup lang="ts">
/**
 * Shows why a change failed. After an edit conflict it emits `stale`, so that the parent can load the latest version
 * without losing the user's input.
 */
import { watch } from 'vue';
import type { Refused } from '../../base/api.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { TEXTS } from './words.ts';

const { problem } = defineProps<{ problem: Refused | undefined }>();
const emit = defineEmits<{ stale: [] }>();
watch(
  () => problem,
  (latest) => latest?.code === 'stale' && emit('stale'),
);
</script>

<template>
  <p v-if="problem?.code === 'stale'" class="panel warn" role="alert" tabindex="-1">{{ t(TEXTS.stale) }}</p>
  <FormProblem v-else :problem="problem" />
</template>
