<script setup lang="ts">
/** The form fields for answering a consultation's questions, or for commenting on a draft. */
import SelectField from '../../base/parts/SelectField.vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { MAX_COMMENT_LENGTH, type ResponseInput } from './answers.ts';
import type { NamedList } from './list.ts';
import QuestionField from './QuestionField.vue';
import { describeMajority, paragraphLabel, TEXTS } from './words.ts';

/** `hasHeading`: the screen's heading is the consultation's title, which is also the question of a recorded vote. */
defineProps<{ list: NamedList; hasHeading?: boolean }>();
const input = defineModel<ResponseInput>({ required: true });
</script>

<template>
  <p v-if="list.questions.length > 1" class="hint">{{ t(TEXTS.maySkip) }}</p>
  <QuestionField
    v-for="(question, index) in list.questions"
    :key="index"
    class="question"
    :model-value="input.choices[index] ?? ''"
    :label="list.questions.length > 1 ? `${index + 1}. ${question.text}` : question.text"
    :is-label-hidden="hasHeading && list.purpose === 'signed_vote'"
    :question="question"
    @update:model-value="input.choices[index] = $event"
  />
  <p v-if="list.subject" class="hint">{{ t(describeMajority(list.subject)) }}</p>
  <template v-if="list.purpose === 'comments'">
    <SelectField v-model="input.paragraph" :label="t(TEXTS.paragraph)">
      <option value="">{{ t(TEXTS.wholeDraft) }}</option>
      <option v-for="(text, index) in list.paragraphs" :key="index" :value="String(index + 1)">
        {{ t(paragraphLabel(index + 1)) }}
        {{ [...text].slice(0, 12).join('') }}
      </option>
    </SelectField>
    <p v-if="input.paragraph" class="card small" lang="zh-CN">{{ list.paragraphs?.[Number(input.paragraph) - 1] }}</p>
    <TextField v-model="input.text" :label="t(TEXTS.comment)" :lines="4" :most="MAX_COMMENT_LENGTH" />
  </template>
  <TextField
    v-else
    v-model="input.text"
    :label="t(TEXTS.remark)"
    :hint="list.purpose === 'signed_vote' ? t(TEXTS.remarkIsNoObjection) : ''"
    :lines="2"
    :most="MAX_COMMENT_LENGTH"
    optional
  />
</template>
