<script setup lang="ts">
/** Reconciles the numbers of printed, issued and returned paper ballots. */
import type { Schema } from '../../base/asked.ts';
import { count } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { BALANCE, T } from './words.ts';

const { balance } = defineProps<{ balance: Schema<'PaperBalance'> }>();
const SUMS = [
  ['printed', 'issued', 'unused'],
  ['issued', 'returned', 'outstanding'],
  ['returned', 'valid', 'void', 'duplicate'],
] as const;
const describeCount = (kind: keyof typeof BALANCE): string => `${say(BALANCE[kind])} ${count(balance[kind])}`;
</script>

<template>
  <section v-if="balance.printed > 0" class="card balance-card">
    <h2>{{ say(T.balance) }}</h2>
    <ul class="balance">
      <li v-for="[ total, ...parts ] in SUMS" :key="total">
        <strong>{{ describeCount(total) }}</strong> = {{ parts.map(describeCount).join(' + ') }}
      </li>
    </ul>
    <details><summary>{{ say(T.explain) }}</summary>{{ say(T.countsSerials) }}</details>
  </section>
</template>
