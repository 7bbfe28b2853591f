<script setup lang="ts">
/** The parts of a form that only staff see. */
import { computed } from 'vue';
import { room } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { statements } from '../../public/nominations/answers.ts';
import { W as FORM_TEXTS } from '../../public/nominations/words.ts';
import { formatEnglishMonth } from '../calendar.ts';
import { STATEMENTS, TEXTS } from './words.ts';

const { nominee } = defineProps<{ nominee: Schema<'Nominee'> }>();

/** The form stores the building with its Chinese suffix, which English must leave out. */
const formatAddress = (address: Parameters<typeof room>[0]): Bilingual =>
  room({ ...address, building: address.building.replace(/^([0-9A-Za-z]+)栋$/, '$1') });

function formatBirth({ year, month }: Schema<'BirthMonth'>): Bilingual {
  return bilingual(`${year}年${month}月`, formatEnglishMonth(`${year}-${String(month).padStart(2, '0')}`));
}

const basics = computed<string>(() => {
  const { sex, birth, education } = nominee.form;
  const parts = [t(sex === 'male' ? FORM_TEXTS.male : FORM_TEXTS.female), t(formatBirth(birth)), education];
  return parts.filter(Boolean).join(' · ');
});

function formatAnswer(answer: boolean | null | undefined): string {
  if (typeof answer !== 'boolean') return '–';
  return t(answer ? FORM_TEXTS.yes : FORM_TEXTS.no);
}
</script>

<template>
  <dl class="private-facts">
    <dt>{{ t(TEXTS.unit) }}</dt>
    <dd>{{ t(formatAddress(nominee.form.address)) }}</dd>
    <template v-if="nominee.phone">
      <dt>{{ t(TEXTS.phone) }}</dt>
      <dd>{{ nominee.phone }}</dd>
    </template>
    <dt>{{ t(TEXTS.basics) }}</dt>
    <dd>{{ basics }}</dd>
  </dl>
  <h4>{{ t(TEXTS.answers) }}</h4>
  <dl class="private-facts answers">
    <template v-for="name in statements" :key="name">
      <dt>{{ t(STATEMENTS[name]) }}</dt>
      <dd :class="{ 'is-warn': nominee.form.statements[name] }">{{ formatAnswer(nominee.form.statements[name]) }}</dd>
    </template>
  </dl>
</template>
