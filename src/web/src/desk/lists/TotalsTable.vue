<script setup lang="ts">
/** Answers by people and by area. The silent stand beside every question, and shares are of all who are asked, so that few never look like most. */
import { computed } from 'vue';
import { area, people, shortPercent } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import type { NamedList, Totals } from './list.ts';
import { T } from './words.ts';

const { list, totals } = defineProps<{ list: NamedList; totals: Totals }>();
const tables = computed(() => {
  const silent = { name: say(T.silent), weight: totals.silent, isPale: true };
  const questions = list.questions.map(({ text, options }, index) => {
    const counted = totals.questions[index];
    const chosen = (counted?.options ?? []).map((weight, option) => ({ name: options[option] ?? '', weight, isPale: false }));
    const skipped = counted?.skipped.people ? [{ name: say(T.skipped), weight: counted.skipped, isPale: true }] : [];
    return { heading: text, rows: [...chosen, ...skipped, silent] };
  });
  return [{ heading: '', rows: [{ name: say(T.answered), weight: totals.answered, isPale: false }, ...(questions.length > 0 ? [] : [silent])] }, ...questions];
});
const MEASURES = [
  { key: 'people', write: people },
  { key: 'area', write: area },
] as const;
</script>

<template>
  <div v-for="({ heading, rows }, index) in tables" :key="index" class="scroll" tabindex="0">
    <table class="list list-totals">
      <thead>
        <tr><td v-if="!heading"></td><th v-else lang="zh-CN">{{ heading }}</th><th>{{ say(T.people) }}</th><th>{{ say(T.area) }}</th></tr>
      </thead>
      <tbody>
        <tr v-for="({ name, weight, isPale }, row) in rows" :key="row">
          <th scope="row" :class="{ soft: isPale }">{{ name }}</th>
          <td v-for="{ key, write } in MEASURES" :key="key">
            {{ say(write(weight[key])) }} <small>{{ shortPercent(weight[key], totals.entitled[key]) }}</small>
            <ShareMeter :part="weight[key]" :whole="totals.entitled[key]" :pale="isPale" :needed="list.subject && index === 0 ? (totals.entitled[key] * 2) / 3 : undefined" />
          </td>
        </tr>
      </tbody>
    </table>
  </div>
  <p class="soft small">
    {{ say(T.ofAll(totals.entitled.people, area(totals.entitled.area))) }}
    <template v-if="totals.lapsed > 0">{{ say(T.lapsed(totals.lapsed)) }}</template>
  </p>
</template>
