<script setup lang="ts">
/** Shows the accounts of one period: opening balance, income, spending and closing balance. */
import type { Schema } from '../../base/asked.ts';
import { describePeriod, ACCOUNT_FIGURES, type Accounts } from '../../base/board.ts';
import { say } from '../../base/lang.ts';
import { money } from '../../base/money.ts';

defineProps<{ period: Schema<'BoardPeriod'>; accounts: Accounts }>();
</script>

<template>
  <p class="small soft">{{ say(describePeriod(period)) }}</p>
  <dl class="ledger">
    <template v-for="[ figure, name ] in ACCOUNT_FIGURES" :key="figure">
      <dt :class="{ sum: figure === 'closing' }">{{ say(name) }}</dt>
      <dd :class="{ sum: figure === 'closing' }">{{ say(money(accounts[figure])) }}</dd>
    </template>
  </dl>
</template>
