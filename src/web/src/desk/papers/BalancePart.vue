<script setup lang="ts">
/** Reconciles the numbers of printed, issued and returned paper ballots. */
import { count } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { BALANCE, TEXTS } from './words.ts';

const { balance } = defineProps<{ balance: Schema<'PaperBalance'> }>();
const SUMS = [
  ['printed', 'issued', 'unused'],
  ['issued', 'returned', 'outstanding'],
  ['returned', 'valid', 'void', 'duplicate'],
] as const;
const describeCount = (kind: keyof typeof BALANCE): string => `${t(BALANCE[kind])} ${count(balance[kind])}`;
</script>

<template>
  <section v-if="balance.printed > 0" class="card balance-card">
    <h2>{{ t(TEXTS.balance) }}</h2>
    <ul class="balance">
      <li v-for="[ total, ...parts ] in SUMS" :key="total">
        <strong>{{ describeCount(total) }}</strong> = {{ parts.map(describeCount).join(' + ') }}
      </li>
    </ul>
    <details>
      <summary>{{ t(TEXTS.explain) }}</summary>{{ t(TEXTS.countsSerials) }}
    </details>
  </section>
</template>
