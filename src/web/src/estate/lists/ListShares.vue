<script setup lang="ts">
/**
 * The price of a recorded vote's project: the owner's share if that is known, the total, and each floor's share. The
 * slot holds the plan.
 */
import { ChevronDown } from 'lucide';
import { said, type Said } from '../../audit/said.ts';
import { count, day } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { money } from '../../base/money.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { Shares } from './list.ts';

defineProps<{ shares: Shares; ownShare: number | undefined; isFolded: boolean }>();

/** Abbreviates large amounts in Chinese, as in `6 万元`, if no precision is lost with two decimals. */
const shortMoney = (fen: number): Said =>
  fen >= 1_000_000 && fen % 10_000 === 0 ? said(`${fen / 1_000_000} 万元`, `${count(fen / 100)} yuan`) : money(fen);

function describeFloor({ floor, least, most }: Shares['floors'][number]): Said {
  const name = floor === undefined ? said('其他房屋', 'Other flats') : said(`${floor} 楼`, `Floor ${floor}`);
  if (least === most) return said(`${name.zh}：每户 ${money(most).zh}`, `${name.en}: ${money(most).en} a flat`);
  return said(
    `${name.zh}：每户 ${money(least).zh}至 ${money(most).zh}`,
    `${name.en}: from ${money(least).en} to ${money(most).en} a flat`,
  );
}
const T = {
  ownAgreed: said('您家出', 'Your share'),
  ownEstimated: said('您家预计出', 'Your estimated share'),
  total: said('总价', 'Total cost'),
  describeTotal: ({ zh, en }: Said): Said => said(`总价 ${zh}，`, `${en} in all. `),
  signaturesCount: said('出资以签字为准', 'You only have to pay if you sign an agreement.'),
  showPlan: said('看方案和各层分摊', 'The plan, and each floor’s share'),
  agreedHeading: said('费用分摊', 'Shares of the cost'),
  estimatedHeading: said('预计分摊', 'Estimated shares'),
  agreedNote: said(
    '只由同意出资的住户分摊，以各户的签字为准。',
    'Only owners who sign an agreement to pay share the cost.',
  ),
  estimateNote: said(
    '这是估算，可能改动。出资的住户少了，每户就要多出。',
    'This is an estimate and can change. If fewer flats pay, each pays more.',
  ),
};
</script>

<template>
  <section class="list-price">
    <p class="amount small">
      <span>{{ say(ownShare === undefined ? T.total : shares.agreed ? T.ownAgreed : T.ownEstimated) }}</span>
      <strong>{{ say(shortMoney(ownShare ?? shares.amount)) }}</strong>
    </p>
    <p class="small soft"
      >{{ ownShare === undefined ? '' : say(T.describeTotal(shortMoney(shares.amount))) }}{{
        say(T.signaturesCount)
      }}</p
    >
    <details :open="!isFolded">
      <summary class="small"><span class="grow">{{ say(T.showPlan) }}</span><AppIcon :icon="ChevronDown" /></summary>
      <div>
        <slot />
        <h2
          >{{ say(shares.agreed ? T.agreedHeading : T.estimatedHeading) }}
          <span class="small soft">{{ say(day(shares.saved_at)) }}</span></h2
        >
        <ul>
          <li v-for="share in shares.floors" :key="share.floor ?? 0">{{ say(describeFloor(share)) }}</li>
        </ul>
        <p class="small">{{ say(shares.agreed ? T.agreedNote : T.estimateNote) }}</p>
      </div>
    </details>
  </section>
</template>
