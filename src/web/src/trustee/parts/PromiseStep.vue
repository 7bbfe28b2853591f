<script setup lang="ts">
/** Lists a trustee's promises and asks for the new key's passphrase. */
import { CircleQuestionMark, KeyRound } from 'lucide';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import PassphraseForm from '../../guide/PassphraseForm.vue';
import { makeKey } from '../actions.ts';
import { PROMISES, T } from '../words.ts';
import KeyOpener from './KeyOpener.vue';
</script>

<template>
  <p>{{ say(T.what) }}</p>
  <h3>{{ say(T.promises) }}</h3>
  <ol
    ><li v-for="(promise, index) in PROMISES" :key="index">{{ say(promise) }}</li></ol
  >
  <PassphraseForm fresh :action="T.make" @given="makeKey" />
  <FoldPart :title="say(T.whatFor)" :icon="CircleQuestionMark"><p>{{ say(T.why) }}</p></FoldPart>
  <FoldPart :title="say(T.have)" :icon="KeyRound"><KeyOpener /></FoldPart>
</template>
