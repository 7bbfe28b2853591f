<script setup lang="ts">
/**
 * Says from which hours something may be lost because the service was restored from a backup, and what to do about it
 * here.
 */
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { moment } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import type { Estate } from '../estate.ts';

const { estate, about, since } = defineProps<{
  estate: Estate;
  about: 'estate' | 'list' | 'petition' | 'gone';
  /** When a running list or petition began. Without it, only recent restores are told. */
  since?: string | undefined;
}>();

const ADVICE = {
  estate: said(
    '这段时间提的问题、作的答复、签的名和发的公告，请核对，不见了的再办一次。新的编号跳过了一段。',
    'Check the issues, answers, signatures and notices of that time, and repeat what is gone. New numbers skip ahead.',
  ),
  list: said(
    '这段时间答复、修改或者撤回过的，请查看自己的答复，不对就再办一次；交了纸的，请告诉工作人员。',
    'If you answered, changed or withdrew then, look at your answer and do it again. If you handed in paper, tell the staff.',
  ),
  petition: said(
    '这段时间签的名可能不见了，撤回的又算数了。请查看自己的签名，不对就再办一次；发起人请重新录入这段时间的纸上签名。',
    'Signatures of that time may be gone, and withdrawn ones count again. Look at yours and do it again; the initiator has to enter papers again.',
  ),
  gone: said(
    '这段时间发起的联名不见了，要重新发起、重新签名。',
    'A petition that was opened then is gone. It has to be opened and signed again.',
  ),
};

const periods = computed(() =>
  (estate.lost_periods ?? []).filter(({ until, recent }) =>
    since === undefined ? recent : Date.parse(since) <= Date.parse(until),
  ),
);

function describe(period: Schema<'LostPeriod'>): Said {
  const [from, until] = [moment(period.from), moment(period.until)];
  return said(
    `服务器出过故障，${from.zh} 到 ${until.zh} 办的事可能没有保存下来。`,
    `The server failed, and what was done between ${from.en} and ${until.en} may be lost.`,
  );
}
</script>

<template>
  <p v-for="period in periods" :key="period.from" class="panel warn"
    ><b>{{ say(describe(period)) }}</b> {{ say(ADVICE[about]) }}</p
  >
</template>
