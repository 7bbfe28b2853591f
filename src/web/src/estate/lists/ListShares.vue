<script setup lang="ts">
/** Shows each floor's share of the cost in a signed vote. It is empty until the staff have saved the shares. */
import { said, type Said } from '../../audit/said.ts';
import { fetchJson } from '../../base/api.ts';
import { ask, orNone, type Schema } from '../../base/asked.ts';
import { day } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { money } from '../../base/money.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { path } from '../estate.ts';

type Shares = Schema<'PublicListShares'>;

const { id } = defineProps<{ id: string }>();
const sharesQuery = ask(() => orNone(fetchJson(path(`lists/${id}/shares`), { fresh: true })));

function describeFloor({ floor, least, most }: Shares['floors'][number]): Said {
  const name = floor === undefined ? said('其他房屋', 'Other flats') : said(`${floor} 楼`, `Floor ${floor}`);
  if (least === most) return said(`${name.zh}：每户 ${money(most).zh}`, `${name.en}: ${money(most).en} a flat`);
  return said(`${name.zh}：每户 ${money(least).zh}至 ${money(most).zh}`, `${name.en}: from ${money(least).en} to ${money(most).en} a flat`);
}
const T = {
  agreedHeading: said('费用分摊', 'Shares of the cost'),
  estimatedHeading: said('预计分摊', 'Estimated shares'),
  describeSum: ({ amount, saved_at: at }: Shares): Said => said(`共 ${money(amount).zh}（${day(at).zh}）`, `${money(amount).en} in all (${day(at).en})`),
  agreedNote: said('只由同意出资的住户分摊，以各户的签字为准。', 'Only those who agreed to pay share it, and their signatures count.'),
  estimateNote: said('这是估算，可能改动。出资的住户少了，每户就要多出。', 'This is an estimate and can change. If fewer flats pay, each pays more.'),
};
</script>

<template>
  <AskedPart v-slot="{ value: shares }" :asked="sharesQuery">
    <section v-if="shares" class="card">
      <h2>{{ say(shares.agreed ? T.agreedHeading : T.estimatedHeading) }}</h2>
      <p>{{ say(T.describeSum(shares)) }}</p>
      <ul class="lines">
        <li v-for="share in shares.floors" :key="share.floor ?? 0">{{ say(describeFloor(share)) }}</li>
      </ul>
      <p class="small">{{ say(shares.agreed ? T.agreedNote : T.estimateNote) }}</p>
    </section>
  </AskedPart>
</template>
