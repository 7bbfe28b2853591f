<script setup lang="ts">
/**
 * Answers by people and by area. A survey's shares are of all who are asked, with the silent beside every question, so that few never look
 * like most. A signed vote's are of those who took part, as its majority is.
 */
import { computed } from 'vue';
import { area, people, shortPercent } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import { T as PUBLIC } from '../../estate/lists/words.ts';
import type { NamedList, Totals } from './list.ts';
import { T } from './words.ts';

const { list, totals } = defineProps<{ list: NamedList; totals: Totals }>();
const tables = computed(() => {
  const silent = { name: say(T.silent), weight: totals.silent, isPale: true };
  const isVote = list.purpose === 'signed_vote';
  const ofAll = { whole: totals.entitled, nameWhole: T.ofAll };
  const questions = list.questions.map(({ text, options }, index) => {
    const counted = totals.questions[index];
    const chosen = (counted?.options ?? []).map((weight, option) => ({ name: options[option] ?? '', weight, isPale: false }));
    const skipped = counted?.skipped.people ? [{ name: say(T.skipped), weight: counted.skipped, isPale: true }] : [];
    return isVote
      ? { heading: text, rows: chosen, whole: totals.answered, nameWhole: T.ofTakingPart }
      : { heading: text, rows: [...chosen, ...skipped, silent], ...ofAll };
  });
  const answered = { name: say(T.answered), weight: totals.answered, isPale: false };
  return [{ heading: '', rows: isVote || questions.length === 0 ? [answered, silent] : [answered], ...ofAll }, ...questions];
});
const MEASURES = [
  { key: 'people', name: T.people, write: people },
  { key: 'area', name: T.area, write: area },
] as const;
</script>

<template>
  <div v-for="({ heading, rows, whole, nameWhole }, index) in tables" :key="index" class="scroll" tabindex="0">
    <table class="list list-totals">
      <thead>
        <tr>
          <td v-if="!heading"></td>
          <th v-else lang="zh-CN">{{ heading }}</th>
          <th v-for="{ key, name, write } in MEASURES" :key="key">{{ say(name) }} · {{ say(nameWhole(write(whole[key]))) }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="({ name, weight, isPale }, row) in rows" :key="row">
          <th scope="row" :class="{ soft: isPale }">{{ name }}</th>
          <td v-for="{ key, write } in MEASURES" :key="key">
            {{ say(write(weight[key])) }} <small>{{ shortPercent(weight[key], whole[key]) }}</small>
            <ShareMeter :part="weight[key]" :whole="whole[key]" :pale="isPale" :needed="list.subject && index === 0 && row === 0 ? (whole[key] * 2) / 3 : undefined" />
          </td>
        </tr>
      </tbody>
    </table>
  </div>
  <p class="soft small">{{ say(PUBLIC.cutOff) }}</p>
  <p v-if="totals.lapsed > 0" class="soft small">{{ say(T.lapsed(totals.lapsed)) }}</p>
</template>
