<script setup lang="ts">
/** The card beside the next step. Depending on the stage, it shows the agenda, the turnout or the count's progress. */
import { computed } from 'vue';
import { bilingual, t } from '../../i18n/index.ts';
import StageList from '../parts/StageList.vue';
import type { Progress } from '../timeline/progress.ts';
import { listStaffSides, type RecordedTurnout } from '../voting/estimate.ts';
import { describeBoxes, describeRecorded } from '../voting/words.ts';
import ShareGauge from './ShareGauge.vue';
import { TEXTS } from './words.ts';

const { progress } = defineProps<{ progress: Progress; turnout: RecordedTurnout | undefined }>();

const stages = computed(() => {
  const { counting } = progress.timeline;
  if (!counting) return undefined;

  const needed = counting.trustees_needed;
  const trusteeProgress = (done: number) => ({
    isDone: done >= needed,
    word: bilingual(`已有 ${done} 位，要 ${needed} 位`, `${done} of ${needed}`),
  });
  const papers = {
    name: TEXTS.papers,
    isDone: !counting.papers_open,
    ...(!counting.papers_open && { word: TEXTS.noPapersLeft }),
  };
  if (needed === 0) return [papers];

  return [
    papers,
    { name: TEXTS.signatures, ...trusteeProgress(counting.signed) },
    { name: TEXTS.shares, ...trusteeProgress(counting.shared) },
  ];
});
</script>

<template>
  <section v-if="turnout" class="card">
    <header>
      <h2>{{ t(TEXTS.turnout) }}</h2>
      <p>{{ t(TEXTS.bothNeeded) }}</p>
    </header>
    <div class="gauges">
      <ShareGauge v-for="side in listStaffSides(turnout)" :key="side.name.en" :side="side" />
    </div>
    <p v-if="turnout.estimate" class="soft small">
      {{ t(describeRecorded(turnout.took_part.people)) }}{{ t(describeBoxes(turnout.estimate)) }}
    </p>
  </section>
  <section v-else-if="stages" class="card">
    <header><h2>{{ t(TEXTS.count) }}</h2></header>
    <StageList :stages="stages" />
  </section>
  <section v-else class="card">
    <header><h2>{{ t(TEXTS.items) }}</h2></header>
    <ol class="list asked-items">
      <li v-for="(item, index) in progress.poll.items" :key="index">
        <span class="soft">{{ index + 1 }}</span>
        <span class="grow" lang="zh-CN">{{ item.title }}</span>
      </li>
    </ol>
  </section>
</template>
