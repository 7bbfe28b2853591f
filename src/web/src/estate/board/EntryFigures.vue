<script setup lang="ts">
/** Shows an entry's period, accounts and final sum. They stay when the entry is taken down. */
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { describePeriod } from '../../base/board.ts';
import { say } from '../../base/lang.ts';
import { money } from '../../base/money.ts';
import { describeExcess } from '../../base/settlement.ts';
import AccountsTable from './AccountsTable.vue';

const { figures } = defineProps<{ figures: Schema<'BoardFigures'> }>();
const excess = computed(() => figures.settlement && describeExcess(figures.settlement));

const T = {
  openingMismatch: ({ zh, en }: Said): Said =>
    said(
      `上一期现在的期末余额是 ${zh}，和这里的期初余额不一致。`,
      `The previous period now closes with ${en}, which differs from this opening balance.`,
    ),
  period: said('期间：', 'Period: '),
  displayPeriod: said('公示期：', 'On display: '),
  approvedSum: said('表决通过', 'Approved amount'),
  finalSum: said('结算金额', 'Final cost'),
};
</script>

<template>
  <AccountsTable v-if="figures.accounts && figures.period" :period="figures.period" :accounts="figures.accounts" />
  <p v-else-if="figures.period" class="small soft"
    >{{ say(figures.link === 'committee' ? T.displayPeriod : T.period) }}{{ say(describePeriod(figures.period)) }}</p
  >
  <p v-if="figures.previous_closing !== undefined" class="panel warn">{{
    say(T.openingMismatch(money(figures.previous_closing)))
  }}</p>
  <template v-if="figures.settlement">
    <p lang="zh-CN"><b>{{ figures.settlement.name }}</b></p>
    <dl class="ledger">
      <dt>{{ say(T.approvedSum) }}</dt>
      <dd>{{ say(money(figures.settlement.voted_sum)) }}</dd>
      <dt class="sum">{{ say(T.finalSum) }}</dt>
      <dd class="sum">{{ say(money(figures.settlement.final_sum)) }}</dd>
    </dl>
    <p v-if="excess" class="panel warn">{{ say(excess) }}</p>
  </template>
</template>
