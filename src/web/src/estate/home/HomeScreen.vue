<script setup lang="ts">
/** The first screen: the committee, what runs now, and the newest of everything else. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import { json } from '../../base/api.ts';
import { ask, type Page } from '../../base/asked.ts';
import type { Line } from '../../base/board.ts';
import { count } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { linkTo } from '../../public/place.ts';
import AccountsTable from '../board/AccountsTable.vue';
import BoardLines from '../board/BoardLines.vue';
import { path, type Estate } from '../estate.ts';
import { toComponent } from '../lazy.ts';
import { CARDS } from '../registry.ts';
import RunningPolls from '../votes/RunningPolls.vue';
import { W } from '../words.ts';

const { estate } = defineProps<{ estate: Estate }>();
const latest = ask(() => json<Page<Line>>(path('board?limit=3')));

const facts = computed(() => {
  const { buildings = 0, owners } = estate;
  const size = [
    ...(buildings > 1 ? [said(`${count(buildings)} 栋`, `${count(buildings)} buildings`)] : []),
    ...(owners === undefined ? [] : [said(`${count(owners)} 位业主`, `${count(owners)} owners`)]),
  ];
  return size.map(say).join(' · ');
});

const T = {
  latest: said('最新公告', 'Latest notices'),
  none: said('还没有公告。', 'Nothing is posted yet.'),
  accounts: said('公共收益', 'Common income'),
  details: said('看明细', 'Details'),
};
</script>

<template>
  <div class="cover">
    <h1 tabindex="-1" lang="zh-CN">{{ estate.name }}</h1>
    <p><span lang="zh-CN">{{ estate.address }}</span> <span class="keep">{{ facts }}</span></p>
  </div>
  <component :is="toComponent(card)" v-for="(card, index) in CARDS.committee" :key="index" :estate="estate" />
  <RunningPolls :estate="estate" />
  <component :is="toComponent(card)" v-for="(card, index) in CARDS.running" :key="index" :estate="estate" />
  <section class="card lines">
    <div class="card-head"><h2>{{ say(T.latest) }}</h2><a class="quiet" :href="linkTo('board')">{{ say(W.all) }}</a></div>
    <AskedPart v-slot="{ value }" :asked="latest">
      <BoardLines :lines="value.items" />
      <p v-if="value.items.length === 0" class="soft">{{ say(T.none) }}</p>
    </AskedPart>
  </section>
  <section v-if="estate.last_accounts" class="card lines">
    <div class="card-head"><h2>{{ say(T.accounts) }}</h2><a class="quiet" :href="linkTo('board', estate.last_accounts.entry)">{{ say(T.details) }}</a></div>
    <AccountsTable :period="estate.last_accounts.period" :accounts="estate.last_accounts.accounts" />
  </section>
  <component :is="toComponent(card)" v-for="(card, index) in CARDS.latest" :key="index" :estate="estate" />
</template>
