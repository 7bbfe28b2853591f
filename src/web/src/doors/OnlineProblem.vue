<script setup lang="ts">
/** Says why a step failed that cannot wait in the upload queue. */
import type { Refused } from '../base/api.ts';
import { t } from '../i18n/index.ts';
import { TEXTS } from './words.ts';

defineProps<{ problem: Refused | undefined }>();
</script>

<template>
  <p v-if="problem" class="panel bad" role="alert" tabindex="-1">
    {{ problem.code === 'offline' ? t(TEXTS.needsSignal) : problem.message }}
  </p>
</template>
