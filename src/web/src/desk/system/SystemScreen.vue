<script setup lang="ts">
/** The System screen (系统): the findings of `yepiao doctor`, most severe first. */
import { RefreshCw } from 'lucide';
import { computed, ref } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { useQuery } from '../../base/query.ts';
import { hasSms, service } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import PageActions from '../parts/PageActions.vue';
import UsagePart from '../usage/UsagePart.vue';
import FindingLines from './FindingLines.vue';
import { filterByLevel, loadReport } from './findings.ts';
import HolidaysPart from './HolidaysPart.vue';
import TestMessageForm from './TestMessageForm.vue';

const report = useQuery(() => loadReport(true));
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
    return bilingual(
      `有 ${bad} 项不好，请尽快处理`,
      `${bad} ${bad === 1 ? 'check needs' : 'checks need'} your attention soon`,
    );
  return notes > 0
    ? bilingual(`运行正常，有 ${notes} 项请注意`, `The service is running. Warnings: ${notes}`)
    : bilingual('各项检查都正常', 'All checks passed');
});

const TEXTS = {
  heading: bilingual('系统检查', 'System checks'),
  checkAgain: bilingual('重新检查', 'Check again'),
  checkInProgress: bilingual('正在检查…', 'Checking…'),
  checkedAt: bilingual('检查时间：', 'Checked: '),
  version: bilingual('业票版本：', 'Yepiao version: '),
  goodFindings: bilingual('正常的项目', 'Passed checks'),
};
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <PageActions>
    <button v-if="report.value" type="button" class="button" :disabled="report.waiting" @click="refresh">
      <AppIcon :icon="RefreshCw" />{{ t(report.waiting ? TEXTS.checkInProgress : TEXTS.checkAgain) }}
    </button>
  </PageActions>
  <AskedPart v-slot="{ value }" :asked="report">
    <HolidaysPart v-if="areHolidaysMissing" @changed="refresh" />
    <div class="grid system-cards">
      <section class="card">
        <header>
          <h2 aria-live="polite">{{ t(summary) }}</h2>
          <p>
            {{ t(TEXTS.checkedAt) }}{{ t(moment(value.checked_at)) }}
          </p>
        </header>
        <template v-if="groups.bad.length + groups.notes.length > 0">
          <FindingLines :findings="[...groups.bad, ...groups.notes]" />
          <p v-if="value.administration && !service.isDesktop" class="soft small">{{ t(value.administration) }}</p>
        </template>
        <p class="soft small">
          {{ t(TEXTS.version) }}{{ value.version }}
        </p>
      </section>
      <TestMessageForm v-if="hasSms()" @sent="refresh" />
    </div>
    <HolidaysPart v-if="!areHolidaysMissing" @changed="refresh" />
    <UsagePart :revision="revision" @changed="refresh" />
    <FoldPart :title="t(TEXTS.goodFindings)"><FindingLines :findings="groups.good" /></FoldPart>
  </AskedPart>
</template>
