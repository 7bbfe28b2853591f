<script setup lang="ts">
/** Shows the recomputed result for each candidate, option and proposal. */
import { Check } from 'lucide';
import { computed } from 'vue';
import { listAttested } from '../../audit/record/report.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { meaningOf, tagOf } from '../../public/result/verdict.ts';
import { EDITION_TEXTS, explainRanges, toVotes } from '../edition.ts';
import { listOffers, outcomeOf, rankCandidates } from '../outcome.ts';
import { joinSentences } from '../sheet/sheet.ts';
import { W as VERIFY_TEXTS } from '../words.ts';
import type { RecordView } from '../work/messages.ts';
import MajorityBars from './MajorityBars.vue';

const { report } = defineProps<{ report: RecordView }>();
const items = computed(() => report.items ?? []);
const attested = computed(() => listAttested(report));
const contests = computed(() =>
  items.value.flatMap((item, index) => {
    if (item.type === 'matter') return [];
    const isSpecial = item.type === 'choice' && item.majority === 'special';
    const content =
      item.type === 'choice'
        ? { rows: listOffers(item), hint: describeMajority(isSpecial), tag: tagOf(outcomeOf(item)) }
        : { rows: rankCandidates(item), hint: describeSeats(item.committee.seats), tag: undefined };
    return [{ item, number: index + 1, needed: isSpecial ? 3 / 4 : 1 / 2, ...content }];
  }),
);

const matters = computed(() =>
  items.value.flatMap((item, index) =>
    item.type === 'matter'
      ? [{ item, number: index + 1, tag: tagOf(outcomeOf(item)), meaning: meaningOf(outcomeOf(item)) }]
      : [],
  ),
);

const rangeNote = computed(() => joinSentences([EDITION_TEXTS.range, explainRanges(report)]));

const describeSeats = (seats: number): Bilingual =>
  bilingual(
    `应选 ${seats} 人，人数和面积都要过半（竖线）`,
    `${seats} seats; a candidate needs a majority by number of owners and by area (marked by the line)`,
  );
const describeMajority = (isSpecial: boolean): Bilingual =>
  isSpecial
    ? bilingual(
        '人数和面积都要达到四分之三（竖线）',
        'Needs three quarters by number of owners and by area (marked by the line)',
      )
    : bilingual(
        '人数和面积都要过半（竖线）',
        'Needs more than half by number of owners and by area (marked by the line)',
      );
</script>

<template>
  <section class="results" aria-labelledby="result">
    <h2 id="result" class="unseen">{{ t(VERIFY_TEXTS.result) }}</h2>
    <div v-for="{ item, number, needed, rows, hint, tag } in contests" :key="number" class="card">
      <div class="row">
        <h3 class="grow">{{ number }}. <span lang="zh-CN">{{ item.title }}</span></h3>
        <span v-if="tag" class="tag" :class="tag.tone">{{ t(tag.word) }}</span>
      </div>
      <p class="hint">{{ t(hint) }}</p>
      <ol class="candidates">
        <li v-for="({ name, votes, isElected, standing }, rank) in rows" :key="rank">
          <b lang="zh-CN">{{ name }}</b>
          <span :class="isElected ? 'tag solid' : 'soft small'">
            <AppIcon v-if="isElected" :icon="Check" />{{ t(standing) }}
          </span>
          <MajorityBars
            :part="toVotes(report, votes)"
            :whole="toVotes(report, item.readings.byRule.tookPart)"
            :needed="needed"
            :pale="!isElected"
          />
        </li>
      </ol>
      <p v-if="attested.includes(number)" class="hint">{{ t(EDITION_TEXTS.attested) }}</p>
    </div>
    <div v-if="matters.length > 0" class="card">
      <div v-for="{ item, number, tag, meaning } in matters" :key="number" class="matter">
        <div class="row">
          <h3 class="grow">{{ number }}. <span lang="zh-CN">{{ item.title }}</span></h3>
          <span class="tag" :class="tag.tone">{{ t(tag.word) }}</span>
        </div>
        <p v-if="meaning" class="hint">{{ t(meaning) }}</p>
        <MajorityBars
          v-if="item.options[0]"
          :label="item.majority === 'special' ? VERIFY_TEXTS.threeQuarters : VERIFY_TEXTS.half"
          :part="toVotes(report, item.options[0].both)"
          :whole="toVotes(report, item.readings.byRule.tookPart)"
          :needed="item.majority === 'special' ? 3 / 4 : 1 / 2"
          :pale="tag.tone !== 'good'"
        />
        <p v-if="attested.includes(number)" class="hint">{{ t(EDITION_TEXTS.attested) }}</p>
      </div>
    </div>
  </section>
  <p v-if="report.edition === 'public'" class="hint">{{ t(rangeNote) }}</p>
</template>
