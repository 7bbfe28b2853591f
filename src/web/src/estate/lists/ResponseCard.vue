<script setup lang="ts">
/** Shows an owner's recorded response, with when and how it was submitted. */
import { day, moment, short } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { hasTimeOfDay, type RecordedResponse, type NamedList } from './list.ts';
import { listChosen, T, CHANNEL_LABELS } from './words.ts';

defineProps<{ list: NamedList; line: RecordedResponse }>();
</script>

<template>
  <section class="card">
    <p v-for="({ text }, question) in list.questions" :key="question"
      ><span class="small soft" lang="zh-CN">{{ text }}</span><br /><b>{{
        listChosen(list, line, question).map(say).join(' · ') || say(T.questionSkipped)
      }}</b></p
    >
    <p v-if="line.comment" class="panel small text" lang="zh-CN">{{ line.comment.text }}</p>
    <p class="small soft"
      >{{ say(short((hasTimeOfDay(line.way) ? moment : day)(line.at))) }} · {{ say(CHANNEL_LABELS[line.way]) }}</p
    >
    <p v-if="list.takes_lines" class="small"
      >{{ say(T.mayChange) }} {{ say(list.purpose === 'opinion' ? T.surveyEndsEarly : T.voteEndsEarly) }}</p
    >
    <p v-if="line.marks.includes('remembered')" class="small">{{ say(T.fromRemembered) }}</p>
    <p v-if="line.marks.includes('replaces_entered_line')" class="small">{{ say(T.entryCorrected) }}</p>
    <p v-if="line.marks.includes('changed_number')" class="small">{{ say(T.numberChanged) }}</p>
  </section>
</template>
