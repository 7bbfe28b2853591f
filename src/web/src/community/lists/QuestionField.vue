<script setup lang="ts">
/** One question of a consultation. Its value is a {@link Choice}. */
import { computed, useId } from 'vue';
import { t } from '../../i18n/index.ts';
import { toOptions, type Choice } from './answers.ts';
import type { NamedList } from './list.ts';
import { countOptions, optionLabel, TEXTS } from './words.ts';

const { question, extraChoices = [] } = defineProps<{
  question: NamedList['questions'][number];
  label: string;
  /** The screen's heading asks the question, so only screen readers get the label. */
  isLabelHidden?: boolean;
  /** Offered after the options of a question that takes one answer. */
  extraChoices?: readonly { value: string; name: string }[];
}>();
const choice = defineModel<Choice>({ required: true });
const id = useId();
const choices = computed(() => [
  ...question.options.map((option, index) => ({ value: String(index), name: t(optionLabel(option)) })),
  ...(question.multiple ? [] : extraChoices),
]);
const ticked = computed({
  get: () => toOptions(choice.value),
  set: (options) => (choice.value = [...options].sort((one, other) => one - other).join()),
});
</script>

<template>
  <fieldset class="field">
    <legend :class="{ unseen: isLabelHidden }">
      <span lang="zh-CN">{{ label }}</span>{{ question.multiple ? t(TEXTS.several) : '' }}<span v-if="question.options.length > 3" class="hint keep">
        {{ ' ' }}{{ t(countOptions(question.options.length)) }}
      </span>
    </legend>
    <label
      v-for="({ value, name }, index) in choices"
      :key="value"
      class="choice"
      :class="{ chosen: choice.split(',').includes(value) }"
      :data-chosen="t(TEXTS.chosen)"
    >
      <input v-if="question.multiple" v-model="ticked" type="checkbox" :value="index" />
      <input v-else v-model="choice" type="radio" :name="id" :value="value" />
      <span>{{ name }}</span>
    </label>
  </fieldset>
</template>
