<script setup lang="ts">
/** Shows the owners who share a name and asks whether they are the same person. */
import { computed } from 'vue';
import type { Schema } from '../../../base/asked.ts';
import { room } from '../../../base/figures.ts';
import { say } from '../../../base/lang.ts';
import ChoiceField from '../../../base/parts/ChoiceField.vue';
import { bracketed, listed } from '../../words.ts';
import { addressOf, linkToFlat } from '../flats.ts';
import { createChoice, type Choice, type Question } from './questions.ts';
import { describeResult, nameGroup, T } from './words.ts';

const { question, choice } = defineProps<{
  community: string;
  question: Question;
  choice: Choice | undefined;
  mayAnswer: boolean;
}>();
const emit = defineEmits<{ choose: [Choice]; undo: [] }>();

const choices = computed(() => {
  const verdicts: Choice['verdict'][] = ['different'];
  if (question.owners.filter((owner) => owner.has_id_number).length < 2) verdicts.unshift('same');
  if (question.owners.length > 2) verdicts.push('partly');
  return verdicts.map((value) => ({ value, name: say(T[value]) }));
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
  say(T.samePhone) + (hasSeveralPhones.value ? say(bracketed(nameGroup(group))) : '');
const describeFlats = ({ units }: Schema<'Namesake'>): string => say(listed(units.map((unit) => room(unit))));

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
        <RouterLink
          v-for="unit in owner.units"
          :key="addressOf(unit)"
          :to="linkToFlat(community, unit)"
          target="_blank"
          >{{
            say(room(unit))
          }}</RouterLink
        >
        <span v-if="owner.phone_group" class="tag warn">{{ describePhone(owner.phone_group) }}</span>
        <span v-if="owner.has_id_number" class="tag">{{ say(T.hasIdNumber) }}</span>
        <select
          v-if="choice?.verdict === 'partly'"
          :value="choice.groupNumbers[position]"
          :aria-label="describeFlats(owner)"
          @change="setGroup(position, $event)"
        >
          <option :value="0">{{ say(T.alone) }}</option>
          <option v-for="number in offeredGroups" :key="number" :value="number">{{ say(nameGroup(number)) }}</option>
        </select>
      </li>
    </ul>
    <p v-if="question.is_answered">✓ {{ say(describeResult(question.owners.length)) }}</p>
    <ChoiceField v-else-if="mayAnswer" v-model="verdict" :label="say(T.question)" :choices="choices" />
    <p v-if="verdict === 'partly'" class="hint">{{ say(T.howToGroup) }}</p>
    <button v-if="mayAnswer && canUndo" type="button" class="small-button" @click="emit('undo')">{{
      say(T.undo)
    }}</button>
  </article>
</template>
