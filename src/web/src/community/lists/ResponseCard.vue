<script setup lang="ts">
/** Shows an owner's recorded response, with when and how it was submitted. */
import { day, moment, short } from '../../base/figures.ts';
import { t } from '../../i18n/index.ts';
import { hasTimeOfDay, type RecordedResponse, type NamedList } from './list.ts';
import { CHANNEL_LABELS, listChosen, TEXTS } from './words.ts';

defineProps<{ list: NamedList; line: RecordedResponse }>();
</script>

<template>
  <section class="card">
    <p v-for="({ text }, question) in list.questions" :key="question">
      <span class="small soft" lang="zh-CN">{{ text }}</span>
      <br />
      <b>{{ listChosen(list, line, question).map(t).join(' · ') || t(TEXTS.questionSkipped) }}</b>
    </p>
    <p v-if="line.comment" class="panel small text" lang="zh-CN">{{ line.comment.text }}</p>
    <p class="small soft">
      {{ t(short((hasTimeOfDay(line.way) ? moment : day)(line.at))) }} · {{ t(CHANNEL_LABELS[line.way]) }}
    </p>
    <p v-if="list.takes_lines" class="small">
      {{ t(TEXTS.mayChange) }}
      {{ t(list.purpose === 'opinion' ? TEXTS.surveyEndsEarly : TEXTS.voteEndsEarly) }}
    </p>
    <p v-if="line.marks.includes('remembered')" class="small">{{ t(TEXTS.fromRemembered) }}</p>
    <p v-if="line.marks.includes('replaces_entered_line')" class="small">{{ t(TEXTS.entryCorrected) }}</p>
    <p v-if="line.marks.includes('changed_number')" class="small">{{ t(TEXTS.numberChanged) }}</p>
  </section>
</template>
