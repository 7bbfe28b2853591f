<script setup lang="ts">
/** Lists the findings of the system check, each with its severity and advice. */
import {
  Bell,
  CalendarDays,
  Clock,
  Database,
  DatabaseBackup,
  Globe,
  HardDrive,
  IdCard,
  KeyRound,
  Lock,
  MessageSquare,
  Network,
  ScrollText,
  type IconNode,
} from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { withLocalTimes, type Finding } from './findings.ts';
import './system.css';

defineProps<{ findings: readonly Finding[] }>();
const ICONS: Readonly<Record<Finding['topic'], IconNode>> = {
  secrets: KeyRound,
  messages: MessageSquare,
  real_names: IdCard,
  site: Globe,
  proxy: Network,
  certificate: Lock,
  disk: HardDrive,
  backup: DatabaseBackup,
  database: Database,
  audit_log: ScrollText,
  clock: Clock,
  holidays: CalendarDays,
  alerts: Bell,
};
const LEVELS = {
  good: { tone: 'good', name: bilingual('正常', 'OK') },
  note: { tone: 'warn', name: bilingual('注意', 'warning') },
  bad: { tone: 'bad', name: bilingual('不好', 'failed') },
};
const WHAT_TO_DO = bilingual('怎么办：', 'What to do: ');
</script>

<template>
  <ul class="list findings">
    <li v-for="({ topic, level, subject, state, title, summary, advice }, index) in findings" :key="index">
      <span class="tile" :class="LEVELS[level].tone"><AppIcon :icon="ICONS[topic]" /></span>
      <div class="grow">
        <b>{{ t(title ?? subject) }}</b>
        <p>{{ t(withLocalTimes(summary ?? state)) }}</p>
        <p v-if="advice" class="advice">
          <b>{{ t(WHAT_TO_DO) }}</b>{{ t(withLocalTimes(advice)) }}
        </p>
      </div>
      <span class="tag" :class="LEVELS[level].tone">{{ t(LEVELS[level].name) }}</span>
    </li>
  </ul>
</template>
