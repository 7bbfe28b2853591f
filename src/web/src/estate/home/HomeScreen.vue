<script setup lang="ts">
/** The community's home screen, with current actions, permanent links, and the latest notices, issues and accounts. */
import { ChevronRight, Smartphone, SquarePen, Wrench } from 'lucide';
import { computed, watch } from 'vue';
import { said } from '../../audit/said.ts';
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { count } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { linkTo } from '../../public/place.ts';
import AccountsTable from '../board/AccountsTable.vue';
import BoardLines from '../board/BoardLines.vue';
import { listOpenPolls, path, type Estate } from '../estate.ts';
import { toComponent } from '../lazy.ts';
import type { Loader } from '../registry.ts';
import { W } from '../words.ts';
import PollCover from './PollCover.vue';

const { estate } = defineProps<{ estate: Estate }>();
const loadRestoreNote: Loader = () => import('../parts/RestoreNote.vue');
const loadBoardWatch: Loader = () => import('../board/BoardWatch.vue');
const loadRunning: Loader = () => import('../votes/RunningThings.vue');
const loadCommittee: Loader = () => import('../committee/CommitteeLink.vue');
const loadIssues: Loader = () => import('../issues/LatestIssues.vue');
const loadPetitions: Loader = () => import('../petitions/PetitionsCard.vue');

const openPoll = computed(() => listOpenPolls(estate)[0]);
const latestEntries = ask(async () => {
  const { items } = await fetchJson(path('board?limit=5'));
  // Entries without a title were taken down, so prefer the ones that can still be read.
  const readable = items.filter(({ title }) => title);
  return { items: (readable.length > 0 ? readable : items).slice(0, 2) };
});

// The figures stay public after a take-down, so load the entry to find out whether it was taken down.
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
  const buildings = count(estate.buildings ?? 0);
  const owners = count(estate.owners);
  return (estate.buildings ?? 0) > 1
    ? said(`全小区共 ${buildings} 栋楼、${owners} 位业主`, `${owners} owners in ${buildings} buildings`)
    : said(`全小区共 ${owners} 位业主`, `${owners} owners in all`);
});

const T = {
  raise: said('报修、提问题', 'Report a fault or raise an issue'),
  latestEntries: said('最新公告', 'Latest notices'),
  accounts: said('公共收益', 'Common income'),
  changed: said(
    '这一期的数字更正过，最初公布的见明细。',
    'These figures were corrected. See Details for the originals.',
  ),
  details: said('看明细', 'Details'),
  reason: said('看原因', 'See why'),
  filesTakenDown: said('这一期公告的附件已经撤下。', 'The attachments to these accounts were taken down.'),
  textTakenDown: said(
    '这一期的公告已经撤下，只留下这几个数字。',
    'These accounts were taken down. Only the figures remain.',
  ),
};
</script>

<template>
  <PollCover v-if="openPoll" :poll="openPoll" />
  <div v-else class="cover">
    <h1 tabindex="-1" lang="zh-CN">{{ estate.name }}</h1>
    <p v-if="estate.address" lang="zh-CN">{{ estate.address }}</p>
    <p v-if="sizeSentence">{{ say(sizeSentence) }}</p>
  </div>
  <component :is="toComponent(loadRestoreNote)" v-if="estate.lost_periods" :estate="estate" about="estate" />
  <component :is="toComponent(loadBoardWatch)" />
  <component :is="toComponent(loadRunning)" :estate="estate" is-first-screen />
  <div class="card lines">
    <a class="go" href="#/issues/new"
      ><AppIcon :icon="Wrench" /><span class="grow">{{ say(T.raise) }}</span><AppIcon :icon="ChevronRight" /></a
    >
    <component :is="toComponent(loadCommittee)" />
    <a class="go" href="#/phone"
      ><AppIcon :icon="Smartphone" /><span class="grow">{{ say(W.changePhone) }}</span><AppIcon
        :icon="ChevronRight"
      /></a
    >
    <a class="go" href="#/register"
      ><AppIcon :icon="SquarePen" /><span class="grow">{{ say(W.register) }}</span><AppIcon :icon="ChevronRight" /></a
    >
  </div>
  <section v-if="latestEntries.value?.items.length !== 0" class="card lines">
    <div class="card-head"
      ><h2 id="latest">{{ say(T.latestEntries) }}</h2
      ><a class="quiet" :href="linkTo('board')" aria-describedby="latest">{{ say(W.all) }}</a></div
    >
    <AskedPart v-slot="{ value }" :asked="latestEntries">
      <BoardLines :lines="value.items" :estate="estate" />
    </AskedPart>
  </section>
  <component :is="toComponent(loadIssues)" :estate="estate" />
  <section v-if="estate.last_accounts" class="card lines">
    <div class="card-head">
      <h2>{{ say(T.accounts) }}</h2>
      <a class="quiet" :href="linkTo('board', estate.last_accounts.entry)">{{
        say(accountsTakeDown.value ? T.reason : T.details)
      }}</a>
    </div>
    <p v-if="accountsTakeDown.value" class="panel warn">{{
      say(accountsTakeDown.value === 'files' ? T.filesTakenDown : T.textTakenDown)
    }}</p>
    <AccountsTable :period="estate.last_accounts.period" :accounts="estate.last_accounts.accounts" />
    <p v-if="estate.last_accounts.changed" class="small soft">{{ say(T.changed) }}</p>
  </section>
  <component :is="toComponent(loadPetitions)" :estate="estate" />
</template>
