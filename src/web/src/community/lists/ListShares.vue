<script setup lang="ts">
/**
 * The price of a recorded vote's project: the owner's share if that is known, the total, and each floor's share. The
 * slot holds the plan.
 */
import { ChevronDown } from 'lucide';
import { count, day } from '../../base/figures.ts';
import { money } from '../../base/money.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import type { Shares } from './list.ts';

defineProps<{ shares: Shares; ownShare: number | undefined; isFolded: boolean }>();

/** Abbreviates large amounts in Chinese, as in `6 万元`, if no precision is lost with two decimals. */
const shortMoney = (fen: number): Bilingual =>
  fen >= 1_000_000 && fen % 10_000 === 0
    ? bilingual(`${fen / 1_000_000} 万元`, `${count(fen / 100)} yuan`)
    : money(fen);

function describeFloor({ floor, least, most }: Shares['floors'][number]): Bilingual {
  const name = floor === undefined ? bilingual('其他房屋', 'Other flats') : bilingual(`${floor} 楼`, `Floor ${floor}`);
  if (least === most) return bilingual(`${name.zh}：每户 ${money(most).zh}`, `${name.en}: ${money(most).en} a flat`);
  return bilingual(
    `${name.zh}：每户 ${money(least).zh}至 ${money(most).zh}`,
    `${name.en}: from ${money(least).en} to ${money(most).en} a flat`,
  );
}
const TEXTS = {
  ownAgreed: bilingual('您家出', 'Your share'),
  ownEstimated: bilingual('您家预计出', 'Your estimated share'),
  total: bilingual('总价', 'Total cost'),
  describeTotal: ({ zh, en }: Bilingual): Bilingual => bilingual(`总价 ${zh}，`, `${en} in all. `),
  signaturesCount: bilingual('出资以签字为准', 'You only have to pay if you sign an agreement.'),
  showPlan: bilingual('看方案和各层分摊', 'The plan, and each floor’s share'),
  agreedHeading: bilingual('费用分摊', 'Shares of the cost'),
  estimatedHeading: bilingual('预计分摊', 'Estimated shares'),
  agreedNote: bilingual(
    '只由同意出资的住户分摊，以各户的签字为准。',
    'Only owners who sign an agreement to pay share the cost.',
  ),
  estimateNote: bilingual(
    '这是估算，可能改动。出资的住户少了，每户就要多出。',
    'This is an estimate and can change. If fewer flats pay, each pays more.',
  ),
};
</script>

<template>
  <section class="list-price">
    <p class="amount small">
      <span>{{ t(ownShare === undefined ? TEXTS.total : shares.agreed ? TEXTS.ownAgreed : TEXTS.ownEstimated) }}</span>
      <strong>{{ t(shortMoney(ownShare ?? shares.amount)) }}</strong>
    </p>
    <p class="small soft">
      {{ ownShare === undefined ? '' : t(TEXTS.describeTotal(shortMoney(shares.amount))) }}{{ t(TEXTS.signaturesCount) }}
    </p>
    <details :open="!isFolded">
      <summary class="small">
        <span class="grow">{{ t(TEXTS.showPlan) }}</span>
        <AppIcon :icon="ChevronDown" />
      </summary>
      <div>
        <slot />
        <h2>
          {{ t(shares.agreed ? TEXTS.agreedHeading : TEXTS.estimatedHeading) }}
          <span class="small soft">{{ t(day(shares.saved_at)) }}</span>
        </h2>
        <ul>
          <li v-for="share in shares.floors" :key="share.floor ?? 0">{{ t(describeFloor(share)) }}</li>
        </ul>
        <p class="small">{{ t(shares.agreed ? TEXTS.agreedNote : TEXTS.estimateNote) }}</p>
      </div>
    </details>
  </section>
</template>
