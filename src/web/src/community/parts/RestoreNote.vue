<script setup lang="ts">
/** Shows the period in which data may have been lost through a restore from backup, and what the user should do. */
import { computed } from 'vue';
import { moment } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import type { Community } from '../community.ts';

const { community, about, since } = defineProps<{
  community: Community;
  about: 'community' | 'list' | 'petition' | 'gone';
  /** The start of the current consultation or petition. If omitted, only recent restores are shown. */
  since?: string | undefined;
}>();

const ADVICE = {
  community: bilingual(
    '这段时间提的问题、作的答复、签的名和发的公告，请核对，不见了的再办一次。新的编号跳过了一段。',
    'Check any issues, answers, signatures and notices from that period, and resubmit any that are missing. There will be a gap in the numbering.',
  ),
  list: bilingual(
    '这段时间答复、修改或者撤回过的，请查看自己的答复，不对就再办一次；交了纸的，请告诉工作人员。',
    'If you sent, changed or withdrew a response in that period, check it and resubmit if needed. If you responded on paper, tell staff.',
  ),
  petition: bilingual(
    '这段时间签的名可能不见了，撤回的又算数了。请查看自己的签名，不对就再办一次；发起人请重新录入这段时间的纸上签名。',
    'Signatures and withdrawals from that period may be lost. Check yours and resubmit if needed. The initiator must re-enter paper signatures.',
  ),
  gone: bilingual(
    '这段时间发起的联名不见了，要重新发起、重新签名。',
    'Petitions started in that period were lost, and must be started and signed again.',
  ),
};

const periods = computed(() =>
  (community.lost_periods ?? []).filter(({ until, recent }) =>
    since === undefined ? recent : Date.parse(since) <= Date.parse(until),
  ),
);

function describe(period: Schema<'LostPeriod'>): Bilingual {
  const from = moment(period.from);
  const until = moment(period.until);
  return bilingual(
    `服务器出过故障，${from.zh} 到 ${until.zh} 办的事可能没有保存下来。`,
    `The server failed, and changes made between ${from.en} and ${until.en} may be lost.`,
  );
}
</script>

<template>
  <p v-for="period in periods" :key="period.from" class="panel warn">
    <b>{{ t(describe(period)) }}</b>
    {{ t(ADVICE[about]) }}
  </p>
</template>
