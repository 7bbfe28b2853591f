<script setup lang="ts">
/** Lists a poll's tellers and warns if there are fewer than two. */
import { useQuery } from '../../base/query.ts';
import { withTitles } from '../../base/titles.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { readAppointedStaff } from '../people/staff.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const names = useQuery(async () =>
  (await readAppointedStaff(community, poll)).filter(({ role }) => role === 'teller').map(({ name }) => name),
);
const TELLERS = bilingual('计票人：', 'Tellers: ');
const TOO_FEW = withTitles(({ chair }) =>
  bilingual(
    `计票人不足两位，请${chair.zh}在“人员与设置”里指定。`,
    `There are fewer than two tellers. The ${chair.en} names them under “Staff and settings”.`,
  ),
);
</script>

<template>
  <p v-if="names.value?.length">
    {{ t(TELLERS) }}<b lang="zh-CN">{{ names.value.join('、') }}</b>
  </p>
  <p v-if="names.value && names.value.length < 2"><b>{{ t(TOO_FEW) }}</b></p>
</template>
