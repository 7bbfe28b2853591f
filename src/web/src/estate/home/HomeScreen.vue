<script setup lang="ts">
/** The first screen: the committee, running polls and lists, and the latest notices, issues and accounts. */
import { computed, watch } from 'vue';
import { said } from '../../audit/said.ts';
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { count } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { linkTo } from '../../public/place.ts';
import AccountsTable from '../board/AccountsTable.vue';
import BoardLines from '../board/BoardLines.vue';
import { path, type Estate } from '../estate.ts';
import { toComponent } from '../lazy.ts';
import { CARDS, type Loader } from '../registry.ts';
import RunningPolls from '../votes/RunningPolls.vue';
import { W } from '../words.ts';

const { estate } = defineProps<{ estate: Estate }>();
const loadRestoreNote: Loader = () => import('../parts/RestoreNote.vue');
const loadBoardWatch: Loader = () => import('../board/BoardWatch.vue');
const latestEntries = ask(async () => {
  const { items } = await fetchJson(path('board?limit=5'));
  // An entry without a title was taken down, and would only take the place of one that can be read.
  const readable = items.filter(({ title }) => title);
  return { items: (readable.length > 0 ? readable : items).slice(0, 2) };
});

// The figures stay public when their entry is taken down, and only the entry has the mark.
const accountsTakeDown = ask(async () => {
  if (!estate.last_accounts) return undefined;
  const entryRoute = `board/${encodeURIComponent(estate.last_accounts.entry)}` as const;
  const { taken_down: mark } = await fetchJson(path(entryRoute));
  return mark && !mark.undone ? mark.scope : undefined;
});
watch(
  () => estate.last_accounts?.entry,
  () => void accountsTakeDown.again(),
);

// Written as a full sentence, because “2 栋” (two buildings) after an address would be read as "building 2".
const sizeSentence = computed(() => {
  if (estate.owners === undefined) return undefined;
  const [buildings, owners] = [count(estate.buildings ?? 0), count(estate.owners)];
  return (estate.buildings ?? 0) > 1
    ? said(`全小区共 ${buildings} 栋楼、${owners} 位业主`, `${owners} owners in ${buildings} buildings`)
    : said(`全小区共 ${owners} 位业主`, `${owners} owners in all`);
});

const T = {
  latestEntries: said('最新公告', 'Latest notices'),
  accounts: said('公共收益', 'Common income'),
  changed: said('这一期的数字更正过，最初公布的见明细。', 'These figures were corrected. Details shows the first ones.'),
  details: said('看明细', 'Details'),
  reason: said('看原因', 'See why'),
  filesTakenDown: said('这一期公告的附件已经撤下。', 'The files of these accounts were taken down.'),
  textTakenDown: said('这一期的公告已经撤下，只留下这几个数字。', 'These accounts were taken down. Only the figures remain.'),
};
</script>

<template>
  <div class="cover">
    <h1 tabindex="-1" lang="zh-CN">{{ estate.name }}</h1>
    <p v-if="estate.address" lang="zh-CN">{{ estate.address }}</p>
    <p v-if="sizeSentence">{{ say(sizeSentence) }}</p>
  </div>
  <component :is="toComponent(loadRestoreNote)" v-if="estate.lost_periods" :estate="estate" about="estate" />
  <component :is="toComponent(loadBoardWatch)" />
  <component :is="toComponent(card)" v-for="(card, index) in CARDS.committee" :key="index" :estate="estate" />
  <RunningPolls :estate="estate" />
  <component :is="toComponent(card)" v-for="(card, index) in CARDS.running" :key="index" :estate="estate" />
  <section v-if="latestEntries.value?.items.length !== 0" class="card lines">
    <div class="card-head"><h2>{{ say(T.latestEntries) }}</h2><a class="quiet" :href="linkTo('board')">{{ say(W.all) }}</a></div>
    <AskedPart v-slot="{ value }" :asked="latestEntries">
      <BoardLines :lines="value.items" />
    </AskedPart>
  </section>
  <component :is="toComponent(card)" v-for="(card, index) in CARDS.latest" :key="index" :estate="estate" />
  <section v-if="estate.last_accounts" class="card lines">
    <div class="card-head">
      <h2>{{ say(T.accounts) }}</h2>
      <a class="quiet" :href="linkTo('board', estate.last_accounts.entry)">{{ say(accountsTakeDown.value ? T.reason : T.details) }}</a>
    </div>
    <p v-if="accountsTakeDown.value" class="panel warn">{{ say(accountsTakeDown.value === 'files' ? T.filesTakenDown : T.textTakenDown) }}</p>
    <AccountsTable :period="estate.last_accounts.period" :accounts="estate.last_accounts.accounts" />
    <p v-if="estate.last_accounts.changed" class="small soft">{{ say(T.changed) }}</p>
  </section>
  <component :is="toComponent(card)" v-for="(card, index) in CARDS.last" :key="index" :estate="estate" />
</template>
