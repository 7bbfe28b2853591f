<script setup lang="ts">
/** Lists all of a poll's confirmed and estimated dates. */
import { computed } from 'vue';
import { serviceNow } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { dayAt, nameDay, type Milestone } from './dates.ts';
import './timeline.css';
import { TEXTS } from './words.ts';

const { milestones } = defineProps<{ milestones: readonly Milestone[] }>();
const hasYears = computed(() => milestones.some(({ day }) => /\d{4}/.test(nameDay(day).zh)));
</script>

<template>
  <section class="card">
    <header>
      <h2>{{ t(TEXTS.allDates) }}</h2>
      <p v-if="milestones.some(({ plan }) => plan)">{{ t(TEXTS.plannedDates) }}</p>
    </header>
    <p v-if="milestones.length === 0" class="empty">{{ t(TEXTS.noDates) }}</p>
    <ol v-else class="list milestones" :class="{ 'with-years': hasYears }">
      <li v-for="{ day, name, plan } in milestones" :key="name.en" :class="{ soft: day < dayAt(serviceNow()) }">
        <b>{{ t(nameDay(day)) }}</b>
        <span class="grow">{{ t(name) }}</span>
        <span v-if="plan" class="tag" :class="{ warn: plan === 'provisional' }">{{ t(TEXTS[plan]) }}</span>
      </li>
    </ol>
    <p v-if="milestones.length > 0" class="hint">{{ t(TEXTS.howDaysCount) }}</p>
    <p v-if="milestones.some(({ plan }) => plan === 'provisional')" class="hint">{{ t(TEXTS.provisionalWhy) }}</p>
  </section>
</template>
