<script setup lang="ts">
/** Whose ballot this is, and how it counts. */
import { computed, ref } from 'vue';
import HelperPart from '../../base/HelperPart.vue';
import { say } from '../../base/lang.ts';
import { areaSaid, endSaid, placeSaid, pollSaid, timeSaid } from '../format.ts';
import LossNote from '../../base/parts/LossNote.vue';
import { clearChoices } from '../choosing.ts';
import { ReminderPart } from '../later.ts';
import { startBallot, state } from '../voting.ts';
import { W } from '../words.ts';
import RestorePart from './RestorePart.vue';
import TitleLine from './TitleLine.vue';
import TrackerPart from './TrackerPart.vue';

const voter = computed(() => state.session?.voter);
const ends = computed(() => Date.parse(state.poll?.meeting?.closes ?? ''));
const counts = computed(() => state.session?.counts);
const rule = computed(() => W.final[(state.session?.revote ?? 'no') as keyof typeof W.final] ?? W.final.no);
/** The developer can have hundreds. */
const LISTED = 6;
const units = computed(() => {
  const all = voter.value?.other_units ?? [];
  return all.length > LISTED ? [...all.slice(0, LISTED), `… (${all.length})`] : all;
});
const other = ref(false);
/** Its menu offers to forward every page. */
const isWeChat = /MicroMessenger/.test(navigator.userAgent);
</script>

<template>
  <TitleLine>{{ say(W.whose) }}</TitleLine>
  <div class="panel">
    <p class="soft" lang="zh-CN">{{ pollSaid(state.poll) }}</p>
    <p v-if="voter" class="home">{{ placeSaid(voter) }}<br /><span lang="zh-CN">{{ voter.name }}</span></p>
    <p v-if="units.length > 0">{{ say(W.otherUnits) }}<span v-for="unit in units" :key="unit" class="unit" lang="zh-CN">{{ unit }}</span></p>
    <p v-if="voter" class="weight">{{ say(W.weight) }}{{ areaSaid(voter.area) }} {{ say(W.squareMetres) }}</p>
    <p v-if="ends > 0" class="soft last">{{ say(W.ends) }}{{ endSaid(ends) }}</p>
  </div>
  <LossNote v-if="state.poll && !counts" :poll="state.poll" />
  <div v-if="counts" class="panel warn" role="status">
    <p>{{ say(counts.on_paper ? W.countsOnPaper : W.countsAlready) }}{{ timeSaid(Date.parse(counts.at)) }}</p>
    <TrackerPart :tracker="counts.tracker" />
    <p>{{ say(rule) }}</p>
    <button type="button" class="button danger" @click="state.aside = 'denial'">{{ say(W.denial) }}</button>
  </div>
  <p v-if="state.resumed" role="status">{{ say(W.resumed) }}</p>
  <div class="foot"><button type="button" class="button main" @click="startBallot">{{ say(state.resumed ? W.goOn : W.begin) }}</button></div>
  <button v-if="state.resumed" type="button" class="button" @click="clearChoices">{{ say(W.clear) }}</button>
  <RestorePart />
  <p v-if="isWeChat" class="soft">{{ say(W.forwardNot) }}</p>
  <button type="button" class="quiet" :aria-expanded="other" @click="other = !other">{{ say(W.notMine) }}</button>
  <template v-if="other">
    <p class="panel" role="status">{{ say(W.notMineHint) }}</p>
    <HelperPart :contact="state.poll?.contact" />
  </template>
  <ReminderPart v-if="!counts" />
</template>
