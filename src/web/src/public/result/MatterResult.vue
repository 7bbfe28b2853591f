<script setup lang="ts">
/** Whether a matter passed, and its answers as a stacked bar by people and by area. */
import { computed } from 'vue';
import { people, shortPercent } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { measureArea } from './area.ts';
import AreaVerdict from './AreaVerdict.vue';
import OutcomeTag from './OutcomeTag.vue';
import type { Matter } from './shape.ts';
import { meaningOf, outcomeOf } from './verdict.ts';
import { answerName, legendLabel, W } from './words.ts';

const { item, isPartial } = defineProps<{ item: Matter; number: number; isPartial: boolean }>();
const whole = computed(() => item.readings.by_rule.took_part);
const outcome = computed(() => ({ ...outcomeOf(item), isPartial }));
const meaning = computed(() => meaningOf(outcome.value));
const isSpecial = computed(() => item.majority === 'special');
const favour = computed(() => item.options.findIndex(({ name }) => name === 'favour'));
const byArea = computed(() => measureArea(item, favour.value));
/** The measures that have an exact figure for every answer. */
const sides = computed(() => (byArea.value.exact ? (['people', 'area'] as const) : (['people'] as const)));
/** Blank and invalid ballots, where the rules count them as taking part. */
const unanswered = computed(() => whole.value.people - item.turnout.both.valid.people);
const width = (part = 0, all = 0): string => `${all > 0 ? (100 * part) / all : 0}%`;
</script>

<template>
  <section class="matter">
    <div class="row">
      <h3 class="grow">{{ number }}. <span lang="zh-CN">{{ item.title }}</span></h3>
      <OutcomeTag :outcome="outcome" />
    </div>
    <p v-if="meaning" class="small">{{ say(meaning) }}</p>
    <p v-for="side in sides" :key="side" class="answers small">
      <span class="soft">{{ say(W[side]) }}</span>
      <span class="stack" aria-hidden="true">
        <b v-for="{ name, both } in item.options" :key="name" :class="name" :style="{ width: width(both[side], whole[side]) }" />
        <i :class="{ special: isSpecial }" />
      </span>
      <b><span class="unseen">{{ say(W.favour) }}</span>{{ shortPercent(item.options[favour]?.both[side] ?? 0, whole[side] ?? 0) }}</b>
    </p>
    <p v-if="!byArea.exact" class="answers by-area small">
      <span class="soft">{{ say(W.area) }}</span>
      <span class="stack" aria-hidden="true">
        <b class="favour" :style="{ width: width(byArea.share.least, 1) }" />
        <b class="possible" :style="{ width: width(byArea.share.most - byArea.share.least, 1) }" />
        <i :class="{ special: isSpecial }" />
      </span>
      <AreaVerdict :vote="byArea" />
    </p>
    <p>
      <span v-for="{ name, both } in item.options" :key="name" class="legend"><b :class="name" />{{ say(legendLabel(answerName(name), people(both.people))) }}</span>
      <span v-if="unanswered > 0" class="legend"><b class="unanswered" />{{ say(legendLabel(W.unanswered, people(unanswered))) }}</span>
      <span class="legend">{{ say(isSpecial ? W.threeQuarters : W.half) }}</span>
    </p>
  </section>
</template>
