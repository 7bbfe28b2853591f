<script setup lang="ts">
/** The roll 业主名册, while it is published. */
import { said } from '../../audit/said.ts';
import { extentSaid } from '../../base/extent.ts';
import { say } from '../../base/lang.ts';
import { area, people } from '../../base/figures.ts';
import { describeOfficialTotals } from '../../base/official-totals.ts';
import { linkTo } from '../place.ts';
import type { Poll } from '../poll.ts';
import { has } from '../states.ts';
import LateOwners from './LateOwners.vue';
import RollCorrections from './RollCorrections.vue';
import VoterList from './VoterList.vue';
import { onlyWithin, W } from './words.ts';
import CodeFold from '../parts/CodeFold.vue';

const { poll } = defineProps<{ poll: Poll }>();
</script>

<template>
  <p v-if="poll.extent" class="panel warn">{{ say(onlyWithin(extentSaid(poll.extent))) }}</p>
  <VoterList name="roll" :words="poll.extent ? { ...W, total: W.totalWithin } : W" objection="roll">
    <template #over><a class="button" :href="linkTo('objections', 'new')">{{ say(W.object) }}</a></template>
    <template #found="{ voters }">
      <a v-if="voters.some((voter) => voter.is_owner_unknown)" class="button main" :href="`/e/${poll.community}#/register`">{{ say(W.registerAsOwner) }}</a>
    </template>
    <template #none>
      <div class="panel warn">
        <p><b>{{ say(W.none) }}</b></p>
        <p>{{ say(W.noneNext) }}</p>
        <a v-if="has(poll, 'claims', 0)" class="button" :href="linkTo('claims')">{{ say(W.register) }}</a>
      </div>
    </template>
    <template #default="{ value }">
      <dl class="facts">
        <template v-for="way in ['without', 'with'] as const" :key="way">
          <dt>{{ say(W[way]) }}</dt>
          <dd>
            {{ say(people(value[`${way}_parking`].people)) }}{{ say(said('，', ', ')) }}{{ say(area(value[`${way}_parking`].area_centi_m2)) }}
            <span v-if="value.parking_counts === (way === 'with')" class="tag good">{{ say(W.used) }}</span>
          </dd>
        </template>
      </dl>
      <p v-if="value.official_totals">{{ say(W.fromRegistrations) }}{{ say(describeOfficialTotals(value.official_totals)) }}</p>
      <CodeFold :name="W.digest" :code="value.masked_digest" />
    </template>
  </VoterList>
  <LateOwners v-if="poll.late_owners" :owners="poll.late_owners" />
  <RollCorrections v-if="poll.roll_corrected" />
</template>
