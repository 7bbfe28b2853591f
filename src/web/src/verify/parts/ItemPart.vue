<script setup lang="ts">
/** The totals of an item, by people and by area. Paper and phone together: the totals of the smaller part alone would show choices. */
import { computed } from 'vue';
import type { ItemResult } from '../../audit/record/decide.ts';
import { toVotes } from '../edition.ts';
import { area, people } from '../figures.ts';
import { langOf, say } from '../../base/lang.ts';
import { itemNumber, nameOf, W } from '../words.ts';
import type { RecordView } from '../work/messages.ts';

const { report, item, number } = defineProps<{ report: RecordView; item: ItemResult; number: number }>();

const heading = computed(() => say(itemNumber(number)) + item.title);

const rows = computed(() => {
  const options = item.options.map(({ name, both }) => ({ name: nameOf(item, name), both }));
  const { both } = item.turnout;
  const others = [
    { name: W.blank, both: both.blank },
    { name: W.invalid, both: both.invalid },
  ];
  return [...options, ...others.filter((row) => row.both.people > 0n)].map((row) => ({ ...row, both: toVotes(report, row.both) }));
});
</script>

<template>
  <section>
    <h3>{{ say(itemNumber(number)) }}<span lang="zh-CN">{{ item.title }}</span></h3>
    <table>
      <caption class="unseen">{{ heading }}</caption>
      <thead>
        <tr>
          <th scope="col">{{ say(W.answer) }}</th>
          <th scope="col">{{ say(W.people) }}</th>
          <th scope="col">{{ say(W.area) }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, index) in rows" :key="index">
          <th scope="row" :lang="langOf(row.name)">{{ say(row.name) }}</th>
          <td>{{ say(people(row.both.people)) }}</td>
          <td>{{ say(area(row.both.area)) }}</td>
        </tr>
      </tbody>
    </table>
  </section>
</template>
