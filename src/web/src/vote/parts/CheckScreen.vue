<script setup lang="ts">
/** Cast or check (protocol.md Part I section 12): seed and choices for a second device. What is shown here is never cast. */
import { computed } from 'vue';
import { say } from '../../base/lang.ts';
import QrCode from '../../base/QrCode.vue';
import { fingerprint } from '../format.ts';
import { back, state } from '../voting.ts';
import { T } from './check-words.ts';
import TitleLine from './TitleLine.vue';

const link = computed(() => `${location.origin}/verify#${state.reveal}`);
</script>

<template>
  <TitleLine>{{ say(T.title) }}</TitleLine>
  <p class="panel warn">{{ say(T.secret) }}</p>
  <p>{{ say(T.how) }}</p>
  <QrCode v-if="state.reveal" :text="link" :label="say(T.label)" />
  <p class="panel">{{ say(T.fingerprint) }}<br /><code>{{ fingerprint(state.hash) }}</code></p>
  <p>{{ say(T.never) }}</p>
  <div class="foot"><button type="button" class="button main" @click="back()">{{ say(T.back) }}</button></div>
</template>
