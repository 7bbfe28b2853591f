<script setup lang="ts">
/** Lists a trustee's promises and asks for the new key's passphrase. */
import { CircleQuestionMark, KeyRound } from 'lucide';
import FoldPart from '../../base/parts/FoldPart.vue';
import PassphraseForm from '../../guide/PassphraseForm.vue';
import { t } from '../../i18n/index.ts';
import { makeKey } from '../actions.ts';
import { PROMISES, TEXTS } from '../words.ts';
import KeyOpener from './KeyOpener.vue';
</script>

<template>
  <p>{{ t(TEXTS.what) }}</p>
  <h3>{{ t(TEXTS.promises) }}</h3>
  <ol>
    <li v-for="(promise, index) in PROMISES" :key="index">{{ t(promise) }}</li>
  </ol>
  <PassphraseForm fresh :action="TEXTS.make" @given="makeKey" />
  <FoldPart :title="t(TEXTS.whatFor)" :icon="CircleQuestionMark"><p>{{ t(TEXTS.why) }}</p></FoldPart>
  <FoldPart :title="t(TEXTS.have)" :icon="KeyRound"><KeyOpener /></FoldPart>
</template>
