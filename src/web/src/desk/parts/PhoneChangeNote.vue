<script setup lang="ts">
/** Explains the effects of changing an owner's phone number, and whether the old number will be notified. */
import { computed } from 'vue';
import { count } from '../../base/figures.ts';
import { service } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';

const { owners = 1 } = defineProps<{
  /** The number of owners affected. */
  owners?: number;
}>();
const LOGGED_NOTE = bilingual(
  '登记或更改业主的手机号，会记入操作记录；以后用新号码表决、报名的，会标明手机号改过。',
  'Adding or changing an owner’s phone number is logged, and votes and nominations from the new number are flagged. ',
);
const notice = computed(() => {
  const dailyLimit = service.sms?.phone_change_notices;
  if (dailyLimit === undefined) return bilingual('', '');
  if (dailyLimit === 0)
    return bilingual(
      '本网站不能发短信通知原来的号码，请您自己告诉业主。',
      'This site cannot notify the old number by SMS. Please tell the owner yourself.',
    );
  if (owners <= dailyLimit)
    return bilingual('原来的号码会收到短信通知。', 'The old phone number will be notified by SMS.');
  return bilingual(
    `一天只能给大约 ${count(dailyLimit)} 个原来的号码发短信，其余的不再补发，请另行告诉业主。`,
    `Only about ${count(dailyLimit)} old numbers can be notified by SMS each day. The rest will not get a message, so please tell those owners yourself.`,
  );
});
</script>

<template>
  <p class="hint">
    {{ t(LOGGED_NOTE) }}{{ t(notice) }}
  </p>
</template>
