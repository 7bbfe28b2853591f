<script setup lang="ts">
/**
 * The totals of each answer, by people and by area. A survey's percentages are based on everybody who is asked, and
 * each question also shows who did not answer, so that a few answers never look like a majority. A recorded vote's
 * percentages are based on those who took part, like its majority.
 */
import { computed } from 'vue';
import { area, people, shortPercent } from '../../base/figures.ts';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import { TEXTS as PUBLIC } from '../../community/lists/words.ts';
import { t } from '../../i18n/index.ts';
import type { NamedList, Totals } from './list.ts';
import { TEXTS } from './words.ts';

const { list, totals } = defineProps<{ list: NamedList; totals: Totals }>();
const tables = computed(() => {
  const noAnswerRow = { name: t(TEXTS.didNotAnswer), weight: totals.silent, isPale: true };
  const isVote = list.purpose === 'signed_vote';
  const allOwnersBase = { whole: totals.entitled, describeWhole: TEXTS.ofAll };

  const questions = list.questions.map(({ text, options, multiple }, index) => {
    const questionTotals = totals.questions[index];
    const optionRows = (questionTotals?.options ?? []).map((weight, option) => ({
      name: options[option] ?? '',
      weight,
      isPale: false,
    }));
    const skippedRows = questionTotals?.skipped.people
      ? [{ name: t(TEXTS.skippedQuestion), weight: questionTotals.skipped, isPale: true }]
      : [];

    return isVote
      ? { heading: text, rows: optionRows, whole: totals.answered, describeWhole: TEXTS.ofTakingPart }
      : {
          heading: multiple ? text + PUBLIC.several.zh : text,
          rows: [...optionRows, ...skippedRows, noAnswerRow],
          ...allOwnersBase,
        };
  });

  const answeredRow = { name: t(TEXTS.answeredLabel), weight: totals.answered, isPale: false };
  return [
    {
      heading: '',
      rows: isVote || questions.length === 0 ? [answeredRow, noAnswerRow] : [answeredRow],
      ...allOwnersBase,
    },
    ...questions,
  ];
});

const MEASURES = [
  { key: 'people', name: TEXTS.people, format: people },
  { key: 'area', name: TEXTS.area, format: area },
] as const;
</script>

<template>
  <div v-for="({ heading, rows, whole, describeWhole }, index) in tables" :key="index" class="scroll" tabindex="0">
    <table class="list list-totals">
      <thead>
        <tr>
          <td v-if="!heading"></td>
          <th v-else lang="zh-CN">{{ heading }}</th>
          <th v-for="{ key, name, format } in MEASURES" :key="key">
            {{ t(name) }} · {{ t(describeWhole(format(whole[key]))) }}
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="({ name, weight, isPale }, row) in rows" :key="row">
          <th scope="row" :class="{ soft: isPale }">{{ name }}</th>
          <td v-for="{ key, format } in MEASURES" :key="key">
            {{ t(format(weight[key])) }}
            <small>{{ shortPercent(weight[key], whole[key]) }}</small>
            <ShareMeter
              :part="weight[key]"
              :whole="whole[key]"
              :pale="isPale"
              :needed="list.subject && index === 0 && row === 0 ? (whole[key] * 2) / 3 : undefined"
            />
          </td>
        </tr>
      </tbody>
    </table>
  </div>
  <p class="soft small">
    {{ t(PUBLIC.roundingNote) }}
    {{ list.questions.some(({ multiple }) => multiple) ? t(PUBLIC.severalNote) : '' }}
  </p>
  <p v-if="totals.lapsed > 0" class="soft small">{{ t(TEXTS.lapsedCount(totals.lapsed)) }}</p>
</template>
