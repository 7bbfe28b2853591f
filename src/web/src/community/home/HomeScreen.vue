<script setup lang="ts">
/** The community's home screen, with current actions, permanent links, and the latest notices, issues and accounts. */
import { Smartphone, SquarePen, Wrench } from 'lucide';
import { computed, defineAsyncComponent, watch } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { count } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import GoRow from '../../base/parts/GoRow.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import AccountsTable from '../board/AccountsTable.vue';
import BoardLines from '../board/BoardLines.vue';
import { listOpenPolls, path, type Community } from '../community.ts';
import { PAGE_TEXTS } from '../words.ts';
import PollCover from './PollCover.vue';

const { community } = defineProps<{ community: Community }>();
const RestoreNote = defineAsyncComponent(() => import('../parts/RestoreNote.vue'));
const BoardWatch = defineAsyncComponent(() => import('../board/BoardWatch.vue'));
const OwnRegistrations = defineAsyncComponent(() => import('../../public/register/OwnRegistrations.vue'));
const RunningThings = defineAsyncComponent(() => import('../votes/RunningThings.vue'));
const CommitteeLink = defineAsyncComponent(() => import('../committee/CommitteeLink.vue'));
const LatestIssues = defineAsyncComponent(() => import('../issues/LatestIssues.vue'));
const PetitionsCard = defineAsyncComponent(() => import('../petitions/PetitionsCard.vue'));

const openPoll = computed(() => listOpenPolls(community)[0]);
const latestEntries = useQuery(async () => {
  const { items } = await fetchJson(path('board?limit=5'));
  // Entries without a title were taken down, so prefer the ones that can still be read.
  const readable = items.filter(({ title }) => title);
  return { items: (readable.length > 0 ? readable : items).slice(0, 2) };
});

// The figures stay public after a take-down, so load the entry to find out whether it was taken down.
const accountsTakeDown = useQuery(async () => {
  if (!community.last_accounts) return undefined;

  const entryRoute = `board/${encodeURIComponent(community.last_accounts.entry)}` as const;
  const { taken_down: mark } = await fetchJson(path(entryRoute));
  return mark && !mark.undone ? mark.scope : undefined;
});
watch(
  () => community.last_accounts?.entry,
  () => void accountsTakeDown.again(),
);

// Written as a full sentence, because “2 栋” (two buildings) after an address would be read as "building 2".
const sizeSentence = computed(() => {
  if (community.owners === undefined) return undefined;
  const buildings = count(community.buildings ?? 0);
  const owners = count(community.owners);
  return (community.buildings ?? 0) > 1
    ? bilingual(`全小区共 ${buildings} 栋楼、${owners} 位业主`, `${owners} owners in ${buildings} buildings`)
    : bilingual(`全小区共 ${owners} 位业主`, `${owners} owners in all`);
});

const TEXTS = {
  raise: bilingual('报修、提问题', 'Report a fault or raise an issue'),
  latestEntries: bilingual('最新公告', 'Latest notices'),
  accounts: bilingual('公共收益', 'Common income'),
  changed: bilingual(
    '这一期的数字更正过，最初公布的见明细。',
    'These figures were corrected. See Details for the originals.',
  ),
  mismatched: bilingual(
    '下面的余额可能有误：有一期的期初余额和上一期的期末余额对不上，还没有更正。',
    'These balances may be wrong. One period does not start from the previous closing balance, and has not been corrected yet.',
  ),
  seeMismatch: bilingual('看那一期', 'See that period'),
  details: bilingual('看明细', 'Details'),
  reason: bilingual('看原因', 'See why'),
  filesTakenDown: bilingual('这一期公告的附件已经撤下。', 'The attachments to these accounts were taken down.'),
  textTakenDown: bilingual(
    '这一期的公告已经撤下，只留下这几个数字。',
    'These accounts were taken down. Only the figures remain.',
  ),
};
</script>

<template>
  <PollCover v-if="openPoll" :poll="openPoll" />
  <div v-else class="cover">
    <h1 tabindex="-1" lang="zh-CN">{{ community.name }}</h1>
    <p v-if="community.address" lang="zh-CN">{{ community.address }}</p>
    <p v-if="sizeSentence">{{ t(sizeSentence) }}</p>
  </div>
  <RestoreNote v-if="community.lost_periods" :community="community" about="community" />
  <BoardWatch />
  <OwnRegistrations :community="community.id" />
  <RunningThings :community="community" is-first-screen />
  <div class="card lines">
    <GoRow :icon="Wrench" :label="TEXTS.raise" href="#/issues/new" />
    <CommitteeLink />
    <GoRow :icon="Smartphone" :label="PAGE_TEXTS.changePhone" href="#/phone" />
    <GoRow :icon="SquarePen" :label="PAGE_TEXTS.register" href="#/register" />
  </div>
  <section v-if="latestEntries.value?.items.length !== 0" class="card lines">
    <div class="card-head">
      <h2 id="latest">{{ t(TEXTS.latestEntries) }}</h2>
      <a class="quiet" :href="linkTo('board')" aria-describedby="latest">{{ t(PAGE_TEXTS.all) }}</a>
    </div>
    <AskedPart v-slot="{ value }" :asked="latestEntries">
      <BoardLines :lines="value.items" :community="community" />
    </AskedPart>
  </section>
  <LatestIssues :community="community" />
  <section v-if="community.last_accounts" class="card lines">
    <div class="card-head">
      <h2>{{ t(TEXTS.accounts) }}</h2>
      <a class="quiet" :href="linkTo('board', community.last_accounts.entry)">
        {{ t(accountsTakeDown.value ? TEXTS.reason : TEXTS.details) }}
      </a>
    </div>
    <p v-if="accountsTakeDown.value" class="panel warn">
      {{ t(accountsTakeDown.value === 'files' ? TEXTS.filesTakenDown : TEXTS.textTakenDown) }}
    </p>
    <p v-if="community.last_accounts.mismatched_entry" class="panel warn">
      {{ t(TEXTS.mismatched) }}
      <a :href="linkTo('board', community.last_accounts.mismatched_entry)">{{ t(TEXTS.seeMismatch) }}</a>
    </p>
    <AccountsTable :period="community.last_accounts.period" :accounts="community.last_accounts.accounts" />
    <p v-if="community.last_accounts.changed" class="small soft">{{ t(TEXTS.changed) }}</p>
  </section>
  <PetitionsCard :community="community" />
</template>
