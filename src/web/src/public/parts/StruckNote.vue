<script setup lang="ts">
/** Candidates who withdrew or were struck off after the ballot was fixed. */
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { struckSaid, type Struck } from '../../base/struck.ts';

defineProps<{ struck: readonly Struck[] }>();
const HEADING = said('候选人有变动', 'Candidate changes');
const EXPLANATION = said(
  '选票上仍有他们的名字，投给他们的票照常计数；席位由得票在后的候选人依次递补。',
  'Their names stay on the ballot and their votes are counted, but the seats go to the runners-up.',
);
</script>

<template>
  <section v-if="struck.length > 0" class="panel warn">
    <h2>{{ say(HEADING) }}</h2>
    <ul>
      <li v-for="own in struck" :key="own.candidate"
        ><b lang="zh-CN">{{ own.name }}</b>{{ say(said('：', ': ')) }}{{ say(struckSaid(own)) }}</li
      >
    </ul>
    <p>{{ say(EXPLANATION) }}</p>
  </section>
</template>
