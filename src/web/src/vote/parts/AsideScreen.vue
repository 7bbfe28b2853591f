<script setup lang="ts">
/** Paper, help, secrecy, how to check a ballot, or leaving: opens over the ballot, which stays as it is. */
import { computed } from 'vue';
import HelperPart from '../../base/HelperPart.vue';
import { say } from '../../base/lang.ts';
import { PAPER_BALLOT } from '../../base/secrecy.ts';
import { service } from '../../base/service.ts';
import { bilingual } from '../../i18n/text.ts';
import { ASIDES } from '../asides.ts';
import { leave, state } from '../voting.ts';
import { W } from '../words.ts';
import PaperRequest from './PaperRequest.vue';
import TitleLine from './TitleLine.vue';

const { aside } = defineProps<{ aside: keyof typeof ASIDES }>();
const NOBODY_COMES = bilingual('试用里没有人会上门，请就在屏幕上投票。', 'Nobody will come to your door in the tour, so please vote on the screen.');
const own = computed(() => ASIDES[aside]);
</script>

<template>
  <TitleLine :key="aside">{{ say(own.title) }}</TitleLine>
  <p v-if="aside === 'paper'">{{ say(PAPER_BALLOT) }}</p>
  <p v-if="service.isTour && (aside === 'paper' || aside === 'help')" class="panel"><b>{{ say(NOBODY_COMES) }}</b></p>
  <PaperRequest v-else-if="aside === 'paper'" />
  <HelperPart v-if="aside === 'paper' || aside === 'help'" :poll="state.poll" />
  <p v-for="part in own.parts" :key="part.zh">{{ say(part) }}</p>
  <div class="foot"><button type="button" class="button main" @click="state.aside = undefined">{{ say(aside === 'checking' ? W.back : W.close) }}</button></div>
  <button v-if="aside === 'leaving'" type="button" class="button danger" @click="leave">{{ say(W.leaveNow) }}</button>
</template>
