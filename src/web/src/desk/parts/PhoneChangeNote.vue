<script setup lang="ts">
/** Says what follows when the staff change an owner's phone number, and whether this site can tell the old number. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import { count } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { service } from '../../base/service.ts';

const { owners = 1, isFirstNumber } = defineProps<{
  /** How many owners' numbers change. */
  owners?: number;
  /** There is no old number to notify. */
  isFirstNumber?: boolean;
}>();
const MARKED = said(
  '登记或更改业主的手机号，会记入操作记录；以后用新号码表决、报名的，会标明手机号改过。',
  'Giving or changing an owner’s phone number is logged, and votes and nominations from the new number are marked. ',
);
const notice = computed(() => {
  const most = service.sms?.phone_change_notices;
  if (isFirstNumber || most === undefined) return said('', '');
  if (most === 0)
    return said(
      '本网站不能发短信通知原来的号码，请您自己告诉业主。',
      'This site cannot tell the old number by SMS. Please tell the owner yourself.',
    );
  if (owners <= most) return said('原来的号码会收到短信通知。', 'The old number is told by SMS.');
  return said(
    `一天只能给大约 ${count(most)} 个原来的号码发短信，其余的不再补发，请另行告诉业主。`,
    `Only about ${count(most)} old numbers a day are told by SMS, and the others never. Please tell the owners in another way.`,
  );
});
</script>

<template>
  <p class="hint">{{ say(MARKED) }}{{ say(notice) }}</p>
</template>
