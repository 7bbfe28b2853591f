<script setup lang="ts">
/** Explains how to check a ballot in a paper-only poll, where there is no code to look up. */
import { computed } from 'vue';
import HelperPart from '../../base/HelperPart.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { linkTo } from '../place.ts';
import type { Poll } from '../poll.ts';
import { reached } from '../states.ts';

const { poll } = defineProps<{ poll: Poll }>();

const TEXTS = {
  noCode: bilingual(
    '这次只用纸质选票，没有查票码。',
    'This poll uses only paper ballots, so there is no code to look up.',
  ),
  askStaff: bilingual(
    '想知道您的票收到没有，请问工作人员。',
    'To find out whether your ballot arrived, ask the staff.',
  ),
  findFlat: bilingual(
    '结果公示期间，可以在参加名单上找您的房号。',
    'While the result is on display, you can look for your flat in the list of those who took part.',
  ),
  list: bilingual('看谁参加了表决', 'See who took part'),
} satisfies Record<string, Bilingual>;

const isOver = computed((): boolean => poll.state === 'cancelled' || reached(poll, 'final'));
</script>

<template>
  <div class="card">
    <p><b>{{ t(TEXTS.noCode) }}</b></p>
    <p>{{ t(TEXTS.askStaff) }}</p>
    <p v-if="!isOver">{{ t(TEXTS.findFlat) }}</p>
    <a v-if="poll.state === 'published'" class="button" :href="linkTo('participants')">{{ t(TEXTS.list) }}</a>
  </div>
  <HelperPart :poll="poll" />
</template>
