<script setup lang="ts">
/** The System screen (系统): the findings of `yepiao doctor`, most severe first. */
import { RefreshCw } from 'lucide';
import { computed, ref } from 'vue';
import { said } from '../../audit/said.ts';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { hasSms, service } from '../../base/service.ts';
import { moment } from '../calendar.ts';
import PageActions from '../parts/PageActions.vue';
import UsagePart from '../usage/UsagePart.vue';
import FindingLines from './FindingLines.vue';
import { filterByLevel, loadReport } from './findings.ts';
import HolidaysPart from './HolidaysPart.vue';
import TestMessageForm from './TestMessageForm.vue';

const report = ask(() => loadReport(true));
const revision = ref(0);

async function refresh(): Promise<void> {
  revision.value += 1;
  await report.again();
}

const groups = computed(() => {
  const all = report.value?.findings ?? [];
  return {
    bad: filterByLevel(all, 'bad'),
    notes: filterByLevel(all, 'note'),
    good: filterByLevel(all, 'good'),
  };
});
/** If holidays are missing, their form moves to the top so that it is the first thing the operator sees. */
const areHolidaysMissing = computed(() => groups.value.bad.some(({ topic }) => topic === 'holidays'));
const summary = computed(() => {
  const bad = groups.value.bad.length;
  const notes = groups.value.notes.length;
  if (bad > 0)
    return said(
      `有 ${bad} 项不好，请尽快处理`,
      `${bad} ${bad === 1 ? 'check needs' : 'checks need'} your attention soon`,
    );
  return notes > 0
    ? said(`运行正常，有 ${notes} 项请注意`, `The service is running. Warnings: ${notes}`)
    : said('各项检查都正常', 'All checks passed');
});

const T = {
  heading: said('系统检查', 'System checks'),
  checkAgain: said('重新检查', 'Check again'),
  checkInProgress: said('正在检查…', 'Checking…'),
  checkedAt: said('检查时间：', 'Checked: '),
  version: said('业票版本：', 'Yepiao version: '),
  goodFindings: said('正常的项目', 'Passed checks'),
};
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <PageActions>
    <button v-if="report.value" type="button" class="button" :disabled="report.waiting" @click="refresh"
      ><AppIcon :icon="RefreshCw" />{{ say(report.waiting ? T.checkInProgress : T.checkAgain) }}</button
    >
  </PageActions>
  <AskedPart v-slot="{ value }" :asked="report">
    <HolidaysPart v-if="areHolidaysMissing" @changed="refresh" />
    <div class="grid system-cards">
      <section class="card">
        <header>
          <h2 aria-live="polite">{{ say(summary) }}</h2>
          <p>{{ say(T.checkedAt) }}{{ say(moment(value.checked_at)) }}</p>
        </header>
        <template v-if="groups.bad.length + groups.notes.length > 0">
          <FindingLines :findings="[...groups.bad, ...groups.notes]" />
          <p v-if="value.administration && !service.isDesktop" class="soft small">{{ say(value.administration) }}</p>
        </template>
        <p class="soft small">{{ say(T.version) }}{{ value.version }}</p>
      </section>
      <TestMessageForm v-if="hasSms()" @sent="refresh" />
    </div>
    <HolidaysPart v-if="!areHolidaysMissing" @changed="refresh" />
    <UsagePart :revision="revision" @changed="refresh" />
    <FoldPart :title="say(T.goodFindings)"><FindingLines :findings="groups.good" /></FoldPart>
  </AskedPart>
</template>
