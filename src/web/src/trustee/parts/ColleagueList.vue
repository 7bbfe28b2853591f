<script setup lang="ts">
/** Lists each trustee's progress. */
import { computed } from 'vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { findPendingRound, type Board, type Colleague } from '../board.ts';
import { STANDINGS } from '../standings.ts';
import { isCounting, link, state, step } from '../state.ts';

const { board } = defineProps<{ board: Board }>();

const TEXTS = {
  all: bilingual('大家做到哪儿了', 'Everyone’s progress'),
  you: bilingual('（您）', ' (you)'),
} satisfies Record<string, Bilingual>;
const ROUNDS = [STANDINGS[1], STANDINGS[2], STANDINGS[3]];

/** Offline, the board does not include this trustee's latest work, so add it. */
const currentBoard = computed((): Board => {
  const withOwn = (trustee: Colleague): Colleague => ({
    ...trustee,
    messages: trustee.messages.map((sent, at) => state.progress?.messages[at] ?? sent),
    shared: trustee.shared || !!state.share,
  });
  return link
    ? board
    : {
        ...board,
        trustees: board.trustees.map((trustee) => (trustee.place === board.place ? withOwn(trustee) : trustee)),
      };
});

function getTrusteeStatus(trustee: Colleague): { says: Bilingual; owes?: true } {
  const { count, progress } = state;
  if (trustee.shared) return { says: STANDINGS.shared };
  if (board.stage === 'opening' || board.stage === 'counted') return { says: STANDINGS.spared };
  if (board.stage === 'decrypting' || step.value === 'decrypt' || step.value === 'done')
    return { says: STANDINGS.decrypting, owes: true };

  // A board built from a key file omits Single trustees, who are numbered first, so compare relative positions.
  const hasSigned =
    trustee.signature || count?.signatures.some(({ owner }) => owner - count.owner === trustee.place - board.place);
  if (isCounting.value && step.value !== 'rounds')
    return hasSigned ? { says: STANDINGS.signed } : { says: STANDINGS.signing, owes: true };

  const owed =
    state.key?.place && progress?.item && trustee.member
      ? undefined
      : ROUNDS[findPendingRound(currentBoard.value, trustee) - 1];
  return owed ? { says: owed, owes: true } : { says: STANDINGS.given };
}

const rows = computed(() =>
  currentBoard.value.trustees.map((trustee) => ({
    name: trustee.name + (trustee.place === board.place ? t(TEXTS.you) : ''),
    ...getTrusteeStatus(trustee),
  })),
);
const waiting = computed(() => {
  const names = rows.value.filter(({ owes }) => owes).map(({ name }) => name);
  return names.length > 0 && bilingual(`正在等：${names.join('、')}`, `Waiting for: ${names.join(', ')}`);
});
const needed = computed(() => {
  const count = board.threshold + board.trustees.filter(({ member }) => !member).length;
  return bilingual(
    `做钥匙要人人参加，开票要 ${count} 位。`,
    `All trustees help create the key. It takes ${count} of them to decrypt the totals.`,
  );
});
</script>

<template>
  <section v-if="rows.length > 1" class="card">
    <h3>{{ t(TEXTS.all) }}</h3>
    <p role="status"><strong v-if="waiting">{{ t(waiting) }}</strong></p>
    <ul class="rows">
      <li v-for="({ name, says, owes }, at) in rows" :key="at">
        <span lang="zh-CN">{{ name }}</span>
        {{ ' ' }}
        <span class="tag" :class="owes ? 'warn' : 'good'">{{ t(says) }}</span>
      </li>
    </ul>
    <p class="hint">{{ t(needed) }}</p>
  </section>
</template>
