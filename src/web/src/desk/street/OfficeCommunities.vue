<script setup lang="ts">
/** Lists a subdistrict office's communities. The search covers all communities, so that any can be assigned to it. */
import { reactive, ref } from 'vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import FindForm from './FindForm.vue';
import { findCommunities, type Office } from './offices.ts';
import { TEXTS } from './words.ts';

const { office, offices } = defineProps<{ office: string; offices: readonly Office[] }>();
const searchText = ref('');
const loadPage = (cursor: string | undefined) =>
  findCommunities(searchText.value, cursor, searchText.value ? '' : office);

/**
 * The new office of each community moved on this screen. This updates the row without a reload, which would lose the
 * scroll position.
 */
const newOfficeByCommunity = reactive(new Map<string, string>());
const findOfficeId = (community: Schema<'Community'>): string | undefined =>
  newOfficeByCommunity.get(community.id) ?? community.office;

const findOfficeName = (id: string | undefined): string | undefined => offices.find((other) => other.id === id)?.name;
const moveButtonLabel = (community: Schema<'Community'>): Bilingual =>
  findOfficeId(community) === office ? TEXTS.unassignCommunity : TEXTS.assignCommunity;
/** The community whose move is awaiting confirmation. */
const communityToMove = ref<Schema<'Community'>>();

function describeMove(community: Schema<'Community'>): Bilingual {
  const from = findOfficeName(findOfficeId(community));
  const to = findOfficeName(office) ?? '';

  if (findOfficeId(community) === office)
    return bilingual(
      `划出以后，它不属于任何街道，${to}的人马上就看不到它了。`,
      `The community will have no supervising office, and staff at ${to} will lose access immediately.`,
    );
  if (!from)
    return bilingual(
      `${to}的人以后能看到它的业主资料和联名。`,
      `Staff at ${to} will be able to see this community’s owners’ data and petitions.`,
    );
  return bilingual(
    `从${from}划到${to}。${from}的人马上就看不到它了。`,
    `The community will move from ${from} to ${to}. Staff at ${from} will lose access immediately.`,
  );
}

async function moveCommunity(): Promise<void> {
  const community = communityToMove.value;
  if (!community) return;

  const params = { path: { community: community.id } };
  const isInThisOffice = findOfficeId(community) === office;
  await (isInThisOffice
    ? api.DELETE('/api/v1/communities/{community}/office', { params })
    : api.PUT('/api/v1/communities/{community}/office', { params, body: { office } }));

  newOfficeByCommunity.set(community.id, isInThisOffice ? '' : office);
  communityToMove.value = undefined;
}
</script>

<template>
  <section class="card">
    <header>
      <h2>{{ t(TEXTS.ownCommunities) }}</h2>
      <p>{{ t(TEXTS.communitiesHint) }}</p>
    </header>
    <FindForm v-model="searchText" />
    <MoreRows :key="searchText" :page="loadPage">
      <template #default="{ rows }">
        <ul class="list">
          <li v-for="community in rows.filter((row) => !row.rehearsal_of)" :key="community.id">
            <div class="grow" lang="zh-CN">
              <strong>{{ community.name }}</strong>
              <p>{{ community.address }}</p>
            </div>
            <span v-if="findOfficeId(community) === office" class="tag good" role="status">
              {{ t(TEXTS.communityAssigned) }}
            </span>
            <span v-else-if="findOfficeId(community)" class="tag" lang="zh-CN">
              {{ findOfficeName(findOfficeId(community)) }}
            </span>
            <span v-else class="tag">{{ t(TEXTS.noStreet) }}</span>
            <button type="button" class="small-button" @click="communityToMove = community">
              {{ t(moveButtonLabel(community)) }}
            </button>
          </li>
        </ul>
      </template>
      <template #none><p class="empty">{{ t(searchText ? TEXTS.noMatch : TEXTS.noCommunity) }}</p></template>
    </MoreRows>
    <FormDialog
      v-if="communityToMove"
      :heading="communityToMove.name"
      :warning="t(describeMove(communityToMove))"
      :button="t(moveButtonLabel(communityToMove))"
      :submit="moveCommunity"
      @close="communityToMove = undefined"
    />
  </section>
</template>
