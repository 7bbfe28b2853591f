<script setup lang="ts">
/** Warns the operator on the first screen if a system check has failed. */
import { computed, watch } from 'vue';
import { useQuery } from '../../base/query.ts';
import { service } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { BACKUP_REMINDER } from '../desktop-advice.ts';
import { linkTo } from '../link.ts';
import { listed } from '../words.ts';
import { filterByLevel, loadReport, reportRevision } from './findings.ts';

const report = useQuery(() => loadReport(false));
watch(reportRevision, () => report.again());

/** On a laptop, a pending backup is a daily chore rather than a fault, so it gets its own reminder. */
const pendingBackup = computed(() =>
  report.value?.findings.find(({ topic, level }) => service.isDesktop && topic === 'backup' && level !== 'good'),
);
const alert = computed(() => {
  const faults = filterByLevel(report.value?.findings ?? [], 'bad').filter((fault) => fault !== pendingBackup.value);
  const subjects = new Map(faults.map(({ subject, title }) => [subject.en, title ?? subject]));
  if (subjects.size === 0) return undefined;
  const { zh, en } = listed([...subjects.values()]);
  return bilingual(`系统有问题要处理：${zh}。`, `The system needs attention: ${en}.`);
});
const LINK_LABEL = bilingual('去处理', 'See what to do');
</script>

<template>
  <p v-if="alert" class="panel bad" role="alert">
    <b>{{ t(alert) }}</b> <RouterLink class="small-button" :to="linkTo('system')">{{ t(LINK_LABEL) }}</RouterLink>
  </p>
  <p v-if="pendingBackup" class="panel" :class="{ warn: pendingBackup.level === 'bad' }" role="status">
    {{ t(BACKUP_REMINDER) }}
  </p>
</template>
