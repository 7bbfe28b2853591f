<script setup lang="ts">
/** Turnout, and the turnout that the law requires. */
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { describeSecrecy } from '../../base/secrecy.ts';
import type { Poll } from '../poll.ts';
import TurnoutNow from './TurnoutNow.vue';

defineProps<{ poll: Poll }>();
const LAW = said(
  '参加表决的业主，人数和面积都要达到全体的三分之二以上（含三分之二），表决才有效。人数、面积缺一不可。《民法典》第二百七十八条',
  'A poll is valid if owners of at least two thirds of the area, and at least two thirds of the owners by number, take part. Both are needed. Civil Code, article 278',
);
const HOW = said(
  '名册上认定是同一业主的几套房，算一个人，面积合计；一套房几个人共有，也算一个人。投同意、反对、弃权都算参加；不投不算。',
  'An owner listed for several flats counts once, with their combined area. Co-owners also count once. Votes for, votes against and abstentions count towards turnout. Non-voters do not.',
);
const NEVER = said('这里只显示多少人投了票，不显示选了什么。', 'This shows how many voted, not what they chose.');
</script>

<template>
  <section class="card"><TurnoutNow :poll="poll" :level="2" detailed /></section>
  <section class="card">
    <p>{{ say(LAW) }}</p>
    <p>{{ say(HOW) }}</p>
    <p v-if="poll.state === 'open'">{{ say(NEVER) }} {{ say(describeSecrecy(poll)) }}</p>
  </section>
</template>
