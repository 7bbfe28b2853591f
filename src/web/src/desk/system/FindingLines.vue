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
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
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
  good: { tone: 'good', name: said('正常', 'OK') },
  note: { tone: 'warn', name: said('注意', 'warning') },
  bad: { tone: 'bad', name: said('不好', 'failed') },
};
const WHAT_TO_DO = said('怎么办：', 'What to do: ');
</script>

<template>
  <ul class="list findings">
    <li v-for="({ topic, level, subject, state, title, summary, advice }, index) in findings" :key="index">
      <span class="tile" :class="LEVELS[level].tone"><AppIcon :icon="ICONS[topic]" /></span>
      <div class="grow">
        <b>{{ say(title ?? subject) }}</b>
        <p>{{ say(withLocalTimes(summary ?? state)) }}</p>
        <p v-if="advice" class="advice"><b>{{ say(WHAT_TO_DO) }}</b>{{ say(withLocalTimes(advice)) }}</p>
      </div>
      <span class="tag" :class="LEVELS[level].tone">{{ say(LEVELS[level].name) }}</span>
    </li>
  </ul>
</template>
