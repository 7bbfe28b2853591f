<script setup lang="ts">
/** Lists a poll's tellers and warns if there are fewer than two. */
import { said } from '../../audit/said.ts';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { withTitles } from '../../base/titles.ts';
import { readAppointedStaff } from '../people/staff.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const names = ask(async () =>
  (await readAppointedStaff(community, poll)).filter(({ role }) => role === 'teller').map(({ name }) => name),
);
const TELLERS = said('计票人：', 'Tellers: ');
const TOO_FEW = withTitles(({ chair }) =>
  said(
    `计票人不足两位，请${chair.zh}在“人员与设置”里指定。`,
    `There are fewer than two tellers. The ${chair.en} names them under “Staff and settings”.`,
  ),
);
</script>

<template>
  <p v-if="names.value?.length">{{ say(TELLERS) }}<b lang="zh-CN">{{ names.value.join('、') }}</b></p>
  <p v-if="names.value && names.value.length < 2"><b>{{ say(TOO_FEW) }}</b></p>
</template>
