<script setup lang="ts">
/** Shows an entry's period, accounts and final sum. They stay when the entry is taken down. */
import { computed } from 'vue';
import { describePeriod } from '../../base/board.ts';
import { money } from '../../base/money.ts';
import type { Schema } from '../../base/query.ts';
import { describeExcess } from '../../base/settlement.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import AccountsTable from './AccountsTable.vue';

const { figures } = defineProps<{ figures: Schema<'BoardFigures'> }>();
const excess = computed(() => figures.settlement && describeExcess(figures.settlement));

const TEXTS = {
  openingMismatch: ({ zh, en }: Bilingual): Bilingual =>
    bilingual(
      `上一期现在的期末余额是 ${zh}，和这里的期初余额不一致。`,
      `The previous period now closes with ${en}, which differs from this opening balance.`,
    ),
  period: bilingual('期间：', 'Period: '),
  displayPeriod: bilingual('公示期：', 'On display: '),
  approvedSum: bilingual('表决通过', 'Approved amount'),
  finalSum: bilingual('结算金额', 'Final cost'),
};
</script>

<template>
  <AccountsTable v-if="figures.accounts && figures.period" :period="figures.period" :accounts="figures.accounts" />
  <p v-else-if="figures.period" class="small soft">
    {{ t(figures.link === 'committee' ? TEXTS.displayPeriod : TEXTS.period) }}{{ t(describePeriod(figures.period)) }}
  </p>
  <p v-if="figures.previous_closing !== undefined" class="panel warn">
    {{ t(TEXTS.openingMismatch(money(figures.previous_closing))) }}
  </p>
  <template v-if="figures.settlement">
    <p lang="zh-CN"><b>{{ figures.settlement.name }}</b></p>
    <dl class="ledger">
      <dt>{{ t(TEXTS.approvedSum) }}</dt>
      <dd>{{ t(money(figures.settlement.voted_sum)) }}</dd>
      <dt class="sum">{{ t(TEXTS.finalSum) }}</dt>
      <dd class="sum">{{ t(money(figures.settlement.final_sum)) }}</dd>
    </dl>
    <p v-if="excess" class="panel warn">{{ t(excess) }}</p>
  </template>
</template>
