<script setup lang="ts">
/** Shows the owners who share a name and asks whether they are the same person. */
import { computed } from 'vue';
import { room } from '../../../base/figures.ts';
import ChoiceField from '../../../base/parts/ChoiceField.vue';
import type { Schema } from '../../../base/query.ts';
import { t } from '../../../i18n/index.ts';
import { useCommunity } from '../../parts/place.ts';
import { bracketed, listed } from '../../words.ts';
import FlatLink from '../FlatLink.vue';
import { addressOf } from '../flats.ts';
import { createChoice, type Choice, type Question } from './questions.ts';
import { describeResult, nameGroup, TEXTS } from './words.ts';

const { question, choice } = defineProps<{ question: Question; choice: Choice | undefined }>();
const emit = defineEmits<{ choose: [Choice]; undo: [] }>();

const { isEditor: mayAnswer } = useCommunity();

const choices = computed(() => {
  const verdicts: Choice['verdict'][] = ['different'];
  if (question.owners.filter((owner) => owner.has_id_number).length < 2) verdicts.unshift('same');
  if (question.owners.length > 2) verdicts.push('partly');
  return verdicts.map((value) => ({ value, name: t(TEXTS[value]) }));
});
const verdict = computed({
  get: () => choice?.verdict ?? '',
  set: (value: Choice['verdict'] | '') => {
    if (value) emit('choose', createChoice(question, value));
  },
});
const offeredGroups = computed(() => Math.max(0, ...(choice?.groupNumbers ?? [])) + 1);
const canUndo = computed(() => question.is_answered || question.owners.some((owner) => owner.is_merged));
const hasSeveralPhones = computed(() => question.owners.some((owner) => owner.phone_group === 2));

const describePhone = (group: number): string =>
  t(TEXTS.samePhone) + (hasSeveralPhones.value ? t(bracketed(nameGroup(group))) : '');
const describeFlats = ({ units }: Schema<'Namesake'>): string => t(listed(units.map((unit) => room(unit))));

function setGroup(position: number, { target }: Event): void {
  if (!choice || !(target instanceof HTMLSelectElement)) return;
  const groupNumbers = choice.groupNumbers.map((number, index) => (index === position ? Number(target.value) : number));
  emit('choose', { ...choice, groupNumbers });
}
</script>

<template>
  <article class="card namesakes">
    <h2 lang="zh-CN">{{ question.name }}</h2>
    <ul class="lines">
      <li v-for="(owner, position) in question.owners" :key="position">
        <FlatLink v-for="unit in owner.units" :key="addressOf(unit)" :flat="unit" target="_blank" />
        <span v-if="owner.phone_group" class="tag warn">{{ describePhone(owner.phone_group) }}</span>
        <span v-if="owner.has_id_number" class="tag">{{ t(TEXTS.hasIdNumber) }}</span>
        <select
          v-if="choice?.verdict === 'partly'"
          :value="choice.groupNumbers[position]"
          :aria-label="describeFlats(owner)"
          @change="setGroup(position, $event)"
        >
          <option :value="0">{{ t(TEXTS.alone) }}</option>
          <option v-for="number in offeredGroups" :key="number" :value="number">{{ t(nameGroup(number)) }}</option>
        </select>
      </li>
    </ul>
    <p v-if="question.is_answered">✓ {{ t(describeResult(question.owners.length)) }}</p>
    <ChoiceField v-else-if="mayAnswer" v-model="verdict" :label="t(TEXTS.question)" :choices="choices" />
    <p v-if="verdict === 'partly'" class="hint">{{ t(TEXTS.howToGroup) }}</p>
    <button v-if="mayAnswer && canUndo" type="button" class="small-button" @click="emit('undo')">
      {{ t(TEXTS.undo) }}
    </button>
  </article>
</template>
