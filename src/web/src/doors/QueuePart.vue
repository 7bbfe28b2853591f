<script setup lang="ts">
/** A status line showing how many entries are waiting to upload, and why. */
import { CloudCheck, CloudUpload } from 'lucide';
import { translateFlat } from '../base/flat-label.ts';
import { useForm } from '../base/form.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import FormProblem from '../base/parts/FormProblem.vue';
import { langOf, t } from '../i18n/index.ts';
import { isSignedOut, isSignInPostponed, rejectedEntries, resolveRejectedEntry, pendingEntries } from './phone.ts';
import { OUTCOMES, TEXTS, unsent } from './words.ts';

const { problem, send } = useForm();
</script>

<template>
  <p v-if="pendingEntries.length + rejectedEntries.length > 0" class="queue warn">
    <AppIcon :icon="CloudUpload" />{{ t(unsent(pendingEntries.length + rejectedEntries.length)) }}
  </p>
  <p v-else-if="!isSignedOut" class="queue is-good">
    <AppIcon :icon="CloudCheck" />{{ t(TEXTS.sent) }}
  </p>
  <button v-if="isSignInPostponed" type="button" class="queue warn" @click="isSignInPostponed = false">
    {{ t(TEXTS.signIn) }}
  </button>
  <div v-for="tap in rejectedEntries.slice(0, 1)" :key="tap.key" class="panel bad" role="alert">
    <p>
      <b>{{ t(TEXTS.refused) }}</b>
      <br />
      <span :lang="langOf(translateFlat(tap.flat))">{{ t(translateFlat(tap.flat)) }}</span>
      {{ t('visit' in tap ? OUTCOMES[tap.visit.outcome] : 'line' in tap ? TEXTS.line : TEXTS.undo) }}<br />{{ tap.refusal }}
    </p>
    <div class="pair">
      <button type="button" class="button" @click="send(() => resolveRejectedEntry(tap, 'retry'))">
        {{ t(TEXTS.retry) }}
      </button>
      <button type="button" class="button danger" @click="send(() => resolveRejectedEntry(tap, 'discard'))">
        {{ t(TEXTS.discard) }}
      </button>
    </div>
  </div>
  <FormProblem :problem="problem" />
</template>
