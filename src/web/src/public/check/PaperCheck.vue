<script setup lang="ts">
/** Explains how to check a ballot in a paper-only poll, where there is no code to look up. */
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import HelperPart from '../../base/HelperPart.vue';
import { say } from '../../base/lang.ts';
import { linkTo } from '../place.ts';
import type { Poll } from '../poll.ts';
import { reached } from '../states.ts';

const { poll } = defineProps<{ poll: Poll }>();

const W = {
  noCode: said('这次只用纸质选票，没有查票码。', 'This poll uses only paper ballots, so there is no code to look up.'),
  askStaff: said('想知道您的票收到没有，请问工作人员。', 'To find out whether your ballot arrived, ask the staff.'),
  findFlat: said(
    '结果公示期间，可以在参加名单上找您的房号。',
    'While the result is on display, you can look for your flat in the list of those who took part.',
  ),
  list: said('看谁参加了表决', 'See who took part'),
} satisfies Record<string, Said>;

const isOver = computed((): boolean => poll.state === 'cancelled' || reached(poll, 'final'));
</script>

<template>
  <div class="card">
    <p><b>{{ say(W.noCode) }}</b></p>
    <p>{{ say(W.askStaff) }}</p>
    <p v-if="!isOver">{{ say(W.findFlat) }}</p>
    <a v-if="poll.state === 'published'" class="button" :href="linkTo('participants')">{{ say(W.list) }}</a>
  </div>
  <HelperPart :poll="poll" />
</template>
