<script setup lang="ts">
/** Candidates who withdrew or were struck off after the ballot was fixed. */
import { struckSaid, type Struck } from '../../base/struck.ts';
import { bilingual, t } from '../../i18n/index.ts';

defineProps<{ struck: readonly Struck[] }>();
const HEADING = bilingual('候选人有变动', 'Candidate changes');
const EXPLANATION = bilingual(
  '选票上仍有他们的名字，投给他们的票照常计数；席位由得票在后的候选人依次递补。',
  'Their names stay on the ballot and their votes are counted, but the seats go to the runners-up.',
);
</script>

<template>
  <section v-if="struck.length > 0" class="panel">
    <h2>{{ t(HEADING) }}</h2>
    <ul>
      <li v-for="own in struck" :key="own.candidate">
        <b lang="zh-CN">{{ own.name }}</b>{{ t(bilingual('：', ': ')) }}{{ t(struckSaid(own)) }}
      </li>
    </ul>
    <p>{{ t(EXPLANATION) }}</p>
  </section>
</template>
