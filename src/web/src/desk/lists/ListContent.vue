<script setup lang="ts">
/** What a list says to owners. */
import { CONVENERS } from '../../base/conveners.ts';
import { say } from '../../base/lang.ts';
import AnnexLinks from '../annexes/AnnexLinks.vue';
import { T as EXTENT } from '../extent/words.ts';
import { majorityOf } from '../items/subjects.ts';
import '../next-vote/next-vote.css';
import type { NamedList } from './list.ts';
import { nameExtent, namePeriod, T } from './words.ts';

defineProps<{ community: string; list: NamedList }>();
</script>

<template>
  <dl class="handover">
    <dt>{{ say(T.extent) }}</dt>
    <dd>{{ say(nameExtent(list.extent)) }}<template v-if="list.entitled"> · {{ say(EXTENT.weight(list.entitled)) }}</template></dd>
    <dt>{{ say(T.period) }}</dt>
    <dd>{{ say(namePeriod(list)) }}</dd>
    <dt>{{ say(T.convener) }}</dt>
    <dd>{{ say(CONVENERS[list.convener]) }}</dd>
  </dl>
  <div class="list-wording" lang="zh-CN">
    <ol v-if="list.purpose === 'comments'"><li v-for="(paragraph, index) in list.paragraphs" :key="index">{{ paragraph }}</li></ol>
    <p v-else class="text">{{ list.text }}</p>
    <div v-for="(question, index) in list.questions" :key="index">
      <p><strong>{{ question.text }}</strong></p>
      <p><span v-for="option in question.options" :key="option" class="list-option">○ {{ option }}</span></p>
    </div>
  </div>
  <AnnexLinks :community="community" :annexes="list.annexes" />
  <p v-if="list.subject">{{ say(T.quorum) }} {{ say(majorityOf(list.subject)) }}</p>
  <p v-else><strong>{{ say(T.noDecision) }}</strong></p>
</template>
