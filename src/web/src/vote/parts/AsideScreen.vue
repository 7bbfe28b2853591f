<script setup lang="ts">
/** Paper, help, secrecy, how to check a ballot, or leaving: opens over the ballot, which stays as it is. */
import { computed } from 'vue';
import HelperPart from '../../base/HelperPart.vue';
import { say } from '../../base/lang.ts';
import { PAPER_MAY_SHOW } from '../../base/secrecy.ts';
import { ASIDES } from '../asides.ts';
import { leave, state } from '../voting.ts';
import { W } from '../words.ts';
import PaperRequest from './PaperRequest.vue';
import TitleLine from './TitleLine.vue';

const { aside } = defineProps<{ aside: keyof typeof ASIDES }>();
const own = computed(() => ASIDES[aside]);
</script>

<template>
  <TitleLine :key="aside">{{ say(own.title) }}</TitleLine>
  <p v-if="aside === 'paper'">{{ say(PAPER_MAY_SHOW) }}</p>
  <PaperRequest v-if="aside === 'paper'" />
  <HelperPart v-if="aside === 'paper' || aside === 'help'" :poll="state.poll" />
  <p v-for="part in own.parts" :key="part.zh">{{ say(part) }}</p>
  <div class="foot"><button type="button" class="button main" @click="state.aside = undefined">{{ say(aside === 'checking' ? W.back : W.close) }}</button></div>
  <button v-if="aside === 'leaving'" type="button" class="button danger" @click="leave">{{ say(W.leaveNow) }}</button>
</template>
