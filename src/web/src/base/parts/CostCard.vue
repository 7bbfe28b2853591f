<script setup lang="ts">
/** Shows a proposal's cost, its funding and, if known, the user's share. */
import { computed } from 'vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { AMOUNT, ESTIMATE, OWN_SHARE } from '../comparison.ts';
import { money } from '../money.ts';
import '../styles/cost.css';

const { subject } = defineProps<{
  subject: string;
  /** The total cost. Both this and `share` are in fen. */
  amount: number;
  share?: number | undefined;
}>();
const NAMES: Readonly<Record<string, Bilingual>> = {
  use_of_fund: bilingual('使用维修资金', 'From the fund'),
  raising_of_fund: bilingual('筹集维修资金', 'To be raised'),
};
const FROM_ACCOUNT = bilingual(
  '从您家的维修资金账户里扣；余额不够的，可能要补交。',
  'This comes from your flat’s repair fund. If the balance is too low, you may have to top it up. ',
);
const name = computed(() => NAMES[subject] ?? AMOUNT);
</script>

<template>
  <div class="panel cost">
    <p><span class="soft">{{ t(name) }}</span> <b>{{ t(money(amount)) }}</b></p>
    <template v-if="share !== undefined">
      <p><span class="soft">{{ t(OWN_SHARE) }}</span> <b class="own-share">{{ t(money(share)) }}</b></p>
      <p class="soft">
        {{ subject === 'use_of_fund' ? t(FROM_ACCOUNT) : '' }}{{ t(ESTIMATE) }}
      </p>
    </template>
  </div>
</template>
