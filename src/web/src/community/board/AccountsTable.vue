<script setup lang="ts">
/** Shows the accounts of one period: opening balance, income, spending and closing balance. */
import { describePeriod, ACCOUNT_FIGURES, type Accounts } from '../../base/board.ts';
import { money } from '../../base/money.ts';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';

defineProps<{ period: Schema<'BoardPeriod'>; accounts: Accounts }>();
</script>

<template>
  <p class="small soft">{{ t(describePeriod(period)) }}</p>
  <dl class="ledger">
    <template v-for="[ figure, name ] in ACCOUNT_FIGURES" :key="figure">
      <dt :class="{ sum: figure === 'closing' }">{{ t(name) }}</dt>
      <dd :class="{ sum: figure === 'closing' }">{{ t(money(accounts[figure])) }}</dd>
    </template>
  </dl>
</template>
