<script setup lang="ts">
/** A permanent status line showing how many entries are waiting to upload, and why. */
import { CloudCheck, CloudUpload } from 'lucide';
import { translateFlat } from '../base/flat-label.ts';
import { useForm } from '../base/form.ts';
import { langOf, say } from '../base/lang.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import FoldPart from '../base/parts/FoldPart.vue';
import FormProblem from '../base/parts/FormProblem.vue';
import SignInForm from '../desk/entry/SignInForm.vue';
import { session } from '../desk/session.ts';
import { phone, rejectedEntries, resolveRejectedEntry, pendingEntries } from './phone.ts';
import { OUTCOMES, T, unsent } from './words.ts';

const { problem, send } = useForm();
</script>

<template>
  <p v-if="pendingEntries.length + rejectedEntries.length > 0" class="queue warn"
    ><AppIcon :icon="CloudUpload" />{{ say(unsent(pendingEntries.length + rejectedEntries.length)) }}</p
  >
  <p v-else class="queue is-good"><AppIcon :icon="CloudCheck" />{{ say(T.sent) }}</p>
  <FoldPart v-if="session.state === 'out' || session.interrupted" :title="say(T.signIn)">
    <SignInForm :known="phone.snapshot?.login ?? ''" />
  </FoldPart>
  <div v-for="tap in rejectedEntries.slice(0, 1)" :key="tap.key" class="panel bad" role="alert">
    <p
      ><b>{{ say(T.refused) }}</b><br /><span :lang="langOf(translateFlat(tap.flat))">{{
        say(translateFlat(tap.flat))
      }}</span>
      {{ say('visit' in tap ? OUTCOMES[tap.visit.outcome] : 'line' in tap ? T.line : T.undo) }}<br />{{
        tap.refusal
      }}</p
    >
    <div class="pair">
      <button type="button" class="button" @click="send(() => resolveRejectedEntry(tap, 'retry'))">{{
        say(T.retry)
      }}</button>
      <button type="button" class="button danger" @click="send(() => resolveRejectedEntry(tap, 'discard'))">{{
        say(T.discard)
      }}</button>
    </div>
  </div>
  <FormProblem :problem="problem" />
</template>
