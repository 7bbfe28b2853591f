<script setup lang="ts">
/** Lists all of a poll's confirmed and estimated dates. */
import { computed } from 'vue';
import { say } from '../../base/lang.ts';
import { serviceNow } from '../../base/service.ts';
import { dayAt, nameDay, type Milestone } from './dates.ts';
import './road.css';
import { T } from './words.ts';

const { milestones } = defineProps<{ milestones: readonly Milestone[] }>();
const hasYears = computed(() => milestones.some(({ day }) => /\d{4}/.test(nameDay(day).zh)));
</script>

<template>
  <section class="card">
    <header
      ><h2>{{ say(T.allDates) }}</h2><p v-if="milestones.some(({ plan }) => plan)">{{ say(T.plannedDates) }}</p></header
    >
    <p v-if="milestones.length === 0" class="empty">{{ say(T.noDates) }}</p>
    <ol v-else class="list milestones" :class="{ 'with-years': hasYears }">
      <li v-for="{ day, name, plan } in milestones" :key="name.en" :class="{ soft: day < dayAt(serviceNow()) }">
        <b>{{ say(nameDay(day)) }}</b><span class="grow">{{ say(name) }}</span>
        <span v-if="plan" class="tag" :class="{ warn: plan === 'provisional' }">{{ say(T[plan]) }}</span>
      </li>
    </ol>
    <p v-if="milestones.length > 0" class="hint">{{ say(T.howDaysCount) }}</p>
    <p v-if="milestones.some(({ plan }) => plan === 'provisional')" class="hint">{{ say(T.provisionalWhy) }}</p>
  </section>
</template>
