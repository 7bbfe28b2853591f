<script setup lang="ts">
/** Prints all slips or one stairwell's slips, or reprints a single slip. */
import { Building2, CircleCheck, RotateCcw } from 'lucide';
import { computed, nextTick, reactive, ref, shallowRef, useTemplateRef } from 'vue';
import { said } from '../audit/said.ts';
import { say } from '../base/lang.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import FoldPart from '../base/parts/FoldPart.vue';
import TextField from '../base/parts/TextField.vue';
import { stripEnglishLabels } from '../base/spelling.ts';
import PrintView from '../guide/PrintView.vue';
import { runTask } from '../guide/task.ts';
import type { PrivateList } from '../participants/registrar.ts';
import FilePick from '../verify/parts/FilePick.vue';
import { readSerial } from '../vote/serial.ts';
import PileList from './PileList.vue';
import { state, takeFile } from './session.ts';
import SlipSheet from './SlipSheet.vue';
import { groupIntoPiles, sortSlips, formatFlat, stairOf, type Pile } from './stairs.ts';
import { T } from './words.ts';

const { list } = defineProps<{ list: PrivateList }>();
/** Details for the slips that `voters.json` does not contain. */
const head = reactive({ heading: '', from: '', until: '', contact: '', boxes: '', isWhole: false });
const form = useTemplateRef<HTMLFormElement>('form');

const slips = computed(() => sortSlips(state.renewed ?? list.slips));
const all = computed(() => groupIntoPiles(slips.value));
const stairs = computed(() => groupIntoPiles(slips.value, stairOf));
const replaced = computed(() => {
  const before = new Set(list.slips.map(({ serial }) => serial));
  return slips.value.filter(({ serial }) => !before.has(serial));
});
const renewal = computed(() =>
  said(`有 ${replaced.value.length} 张换了编号。`, `Slips with a new serial number: ${replaced.value.length}.`),
);

const search = ref('');
const found = computed(() => {
  const typed = stripEnglishLabels(search.value);
  const serial = readSerial(search.value);
  const matches = typed
    ? slips.value
        .filter((slip) => slip.room.includes(typed) || formatFlat(slip).includes(typed) || slip.serial === serial)
        .slice(0, 20)
    : replaced.value;
  return groupIntoPiles(matches, ({ voter }) => voter);
});

const shown = shallowRef<Pile>();
async function print(pile: Pile): Promise<void> {
  if (!form.value?.reportValidity()) return;
  await runTask(() => {
    shown.value = pile;
    return nextTick();
  });
}
</script>

<template>
  <h3>{{ say(T.head) }}</h3>
  <form ref="form" @submit.prevent>
    <TextField v-model="head.heading" :label="say(T.heading)" :most="80" />
    <TextField v-model="head.from" :label="say(T.from)" :most="30" optional />
    <TextField v-model="head.until" :label="say(T.until)" :hint="say(T.untilHint)" :most="30" />
    <TextField v-model="head.contact" :label="say(T.contact)" :most="60" optional />
    <TextField v-model="head.boxes" :label="say(T.boxes)" :most="80" optional />
  </form>
  <h3>{{ say(T.all) }}</h3>
  <label class="choice"><input v-model="head.isWhole" type="checkbox" /><span>{{ say(T.whole) }}</span></label>
  <p>{{ say(head.isWhole ? T.afterwardsWhole : T.afterwards) }}</p>
  <PileList :piles="all" @print="print" />
  <FoldPart :title="say(T.byStair)" :icon="Building2"><PileList :piles="stairs" @print="print" /></FoldPart>
  <FoldPart :title="say(T.single)" :icon="RotateCcw">
    <p>{{ say(T.singleWhy) }}</p>
    <FilePick :label="T.newer" @files="takeFile" />
    <p v-if="state.renewed" class="note good" role="status"><AppIcon :icon="CircleCheck" />{{ say(renewal) }}</p>
    <TextField v-model="search" :label="say(T.search)" optional />
    <PileList :piles="found" @print="print" />
    <p v-if="search && found.length === 0" role="status">{{ say(T.nobody) }}</p>
  </FoldPart>
  <PrintView v-if="shown" :note="T.note" @close="shown = undefined"
    ><SlipSheet :destination="list" :slips="shown.slips" v-bind="head" /></PrintView
  >
</template>
