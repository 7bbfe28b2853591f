<script setup lang="ts">
/** Who took part, and by which way. */
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { area, people } from '../figures.ts';
import { say } from '../../base/lang.ts';
import { W } from '../words.ts';
import type { RecordView } from '../work/messages.ts';

const { report } = defineProps<{ report: RecordView }>();

const rows = computed(() => {
  const own = report.participation;
  return own
    ? ([
        [W.entitled, own.entitled],
        [W.tookPart, own.tookPart],
        [W.electronic, own.electronic],
        [W.assisted, own.assisted],
        [W.paper, own.paper],
      ] as const)
    : [];
});

const log = computed((): Said => {
  const { leaves, ballots, counting, papers } = report.log;
  return said(
    `公开记录 ${leaves} 条：收到选票 ${ballots} 张，计入 ${counting} 张；纸质选票 ${papers} 人。`,
    `The log has ${leaves} entries: ${ballots} ballots, of which ${counting} count; ${papers} paper ballots.`,
  );
});

const cosigned = computed((): Said => {
  const names = report.cosigned;
  return said(`防改码另有见证人签名：${names.join('、')}。`, `Its checkpoint is cosigned by ${names.join(', ')}.`);
});
</script>

<template>
  <table v-if="report.participation">
    <caption class="unseen">{{ say(W.turnout) }}</caption>
    <thead>
      <tr>
        <td></td>
        <th scope="col">{{ say(W.people) }}</th>
        <th scope="col">{{ say(W.area) }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="([label, weight], index) in rows" :key="index" :class="{ part: index > 1 }">
        <th scope="row">{{ say(label) }}</th>
        <td>{{ say(people(weight.people)) }}</td>
        <td>{{ index > 1 && report.edition === 'public' ? '–' : say(area(weight.area)) }}</td>
      </tr>
    </tbody>
  </table>
  <p>{{ say(log) }}</p>
  <p v-if="report.cosigned.length > 0">{{ say(cosigned) }}</p>
</template>
