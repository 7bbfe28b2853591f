<script setup lang="ts">
/** What a reviewer must know about a nomination before reading it, such as a question that was answered with Yes. */
import { TriangleAlert } from 'lucide';
import { computed } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t } from '../../i18n/index.ts';
import { REMOVALS } from '../../public/candidates/dropped.ts';
import { statements } from '../../public/nominations/answers.ts';
import type { Role } from '../screen.ts';
import { ROLES } from '../words.ts';
import type { OpenNomination } from './nominations.ts';
import { FORM_WARNINGS } from './unchecked.ts';
import { SEAT_REMARKS, STATEMENTS, TEXTS } from './words.ts';

const { details, nominee } = defineProps<OpenNomination>();

const formatRoles = (roles: readonly string[]): string =>
  roles.map((role) => t(ROLES[role as Role] ?? ROLES.member)).join('、');

const remarks = computed<string[]>(() => {
  const { form_state: formState, seat, offices, same_name: namesakeRoles } = details;
  const formWarning = formState && FORM_WARNINGS[formState];
  const admissions = statements.filter((name) => nominee.form.statements[name] === true);
  const isWithdrawing = nominee.withdrawal_seen_by && details.nomination.standing !== 'withdrawn';

  return [
    ...(formWarning ? [t(formWarning)] : []),
    ...(isWithdrawing ? [t(TEXTS.withdrawalWaits)] : []),
    ...(details.has_other_submission ? [t(TEXTS.otherSubmission)] : []),
    ...(seat && seat !== (details.doubt ?? nominee.removal) ? [t(SEAT_REMARKS[seat])] : []),
    ...(offices.length > 0 ? [t(TEXTS.holds) + formatRoles(offices)] : []),
    ...(namesakeRoles.length > 0 ? [t(TEXTS.sameName) + formatRoles(namesakeRoles)] : []),
    ...admissions.map((name) => t(TEXTS.saysYes) + t(STATEMENTS[name])),
  ];
});
</script>

<template>
  <p v-if="nominee.removal" class="panel">{{ t(REMOVALS[nominee.removal]) }}</p>
  <p v-if="nominee.dismissal" class="panel">
    {{ t(TEXTS.dismissed) }}{{ nominee.dismissal }}
  </p>
  <p v-for="remark in remarks" :key="remark" class="note warn">
    <AppIcon :icon="TriangleAlert" />{{ remark }}
  </p>
</template>
