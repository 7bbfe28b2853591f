<script setup lang="ts">
/** Prints all slips or one stairwell's slips, or reprints a single slip. */
import { Building2, RotateCcw } from 'lucide';
import { computed, nextTick, reactive, ref, shallowRef, useTemplateRef } from 'vue';
import FoldPart from '../base/parts/FoldPart.vue';
import TextField from '../base/parts/TextField.vue';
import { stripEnglishLabels } from '../base/spelling.ts';
import PrintView from '../guide/PrintView.vue';
import StatusNote from '../guide/StatusNote.vue';
import { runTask } from '../guide/task.ts';
import { bilingual, t } from '../i18n/index.ts';
import type { PrivateList } from '../participants/registrar.ts';
import FilePick from '../verify/parts/FilePick.vue';
import { readSerial } from '../vote/serial.ts';
import PileList from './PileList.vue';
import { state, takeFile } from './session.ts';
import SlipSheet from './SlipSheet.vue';
import { groupIntoPiles, sortSlips, formatFlat, stairOf, type Pile } from './stairs.ts';
import { TEXTS } from './words.ts';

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
  bilingual(`有 ${replaced.value.length} 张换了编号。`, `Slips with a new serial number: ${replaced.value.length}.`),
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
  <h3>{{ t(TEXTS.head) }}</h3>
  <form ref="form" @submit.prevent>
    <TextField v-model="head.heading" :label="t(TEXTS.heading)" :most="80" />
    <TextField v-model="head.from" :label="t(TEXTS.from)" :most="30" optional />
    <TextField v-model="head.until" :label="t(TEXTS.until)" :hint="t(TEXTS.untilHint)" :most="30" />
    <TextField v-model="head.contact" :label="t(TEXTS.contact)" :most="60" optional />
    <TextField v-model="head.boxes" :label="t(TEXTS.boxes)" :most="80" optional />
  </form>
  <h3>{{ t(TEXTS.all) }}</h3>
  <label class="choice">
    <input v-model="head.isWhole" type="checkbox" />
    <span>{{ t(TEXTS.whole) }}</span>
  </label>
  <p>{{ t(head.isWhole ? TEXTS.afterwardsWhole : TEXTS.afterwards) }}</p>
  <PileList :piles="all" @print="print" />
  <FoldPart :title="t(TEXTS.byStair)" :icon="Building2"><PileList :piles="stairs" @print="print" /></FoldPart>
  <FoldPart :title="t(TEXTS.single)" :icon="RotateCcw">
    <p>{{ t(TEXTS.singleWhy) }}</p>
    <FilePick :label="TEXTS.newer" @files="takeFile" />
    <StatusNote v-if="state.renewed" tone="good" :text="renewal" role="status" />
    <TextField v-model="search" :label="t(TEXTS.search)" optional />
    <PileList :piles="found" @print="print" />
    <p v-if="search && found.length === 0" role="status">{{ t(TEXTS.nobody) }}</p>
  </FoldPart>
  <PrintView v-if="shown" :note="TEXTS.note" @close="shown = undefined">
    <SlipSheet :destination="list" :slips="shown.slips" v-bind="head" />
  </PrintView>
</template>
