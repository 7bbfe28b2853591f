<script setup lang="ts">
/** What a trustee promises; then the passphrase for a new key. */
import { KeyRound, TriangleAlert } from 'lucide';
import { ref } from 'vue';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import PassphraseForm from '../../guide/PassphraseForm.vue';
import { makeKey } from '../actions.ts';
import { PROMISES, T } from '../words.ts';
import KeyOpener from './KeyOpener.vue';

const agreed = ref(false);
const inWeChat = navigator.userAgent.includes('MicroMessenger');
</script>

<template>
  <p v-if="inWeChat" class="note warn"><AppIcon :icon="TriangleAlert" />{{ say(T.weChat) }}</p>
  <template v-if="agreed">
    <h3>{{ say(T.choosePassphrase) }}</h3>
    <PassphraseForm fresh :action="T.make" @given="makeKey" />
  </template>
  <template v-else>
    <p>{{ say(T.why) }}</p>
    <p>{{ say(T.what) }}</p>
    <h3>{{ say(T.promises) }}</h3>
    <ol
      ><li v-for="(promise, index) in PROMISES" :key="index">{{ say(promise) }}</li></ol
    >
    <button type="button" class="button main" @click="agreed = true">{{ say(T.agree) }}</button>
    <FoldPart :title="say(T.have)" :icon="KeyRound"><KeyOpener /></FoldPart>
  </template>
</template>
