<script setup lang="ts">
/**
 * Lists a street office's estates. The search covers all estates of the service, so that they can be assigned to this
 * office.
 */
import { reactive, ref } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import MoreRows from '../../base/parts/MoreRows.vue';
import { api } from '../client.ts';
import ReasonDialog from '../roll/ReasonDialog.vue';
import FindForm from './FindForm.vue';
import { findEstates, type Office } from './offices.ts';
import { T } from './words.ts';

const { office, offices } = defineProps<{ office: string; offices: readonly Office[] }>();
const searchText = ref('');
const loadPage = (cursor: string | undefined) => findEstates(searchText.value, cursor, searchText.value ? '' : office);
/**
 * The new office of each estate moved on this screen. It lets a row update without a reload, which would lose the
 * scroll position.
 */
const newOfficeByEstate = reactive(new Map<string, string>());
const findOfficeId = (estate: Schema<'Community'>): string | undefined =>
  newOfficeByEstate.get(estate.id) ?? estate.office;

const findOfficeName = (id: string | undefined): string | undefined => offices.find((other) => other.id === id)?.name;
const moveButtonLabel = (estate: Schema<'Community'>): Said =>
  findOfficeId(estate) === office ? T.unassignEstate : T.assignEstate;
/** The estate whose move has to be confirmed. */
const estateToMove = ref<Schema<'Community'>>();

function describeMove(estate: Schema<'Community'>): Said {
  const [from, to] = [findOfficeName(findOfficeId(estate)), findOfficeName(office) ?? ''];
  if (findOfficeId(estate) === office)
    return said(
      `划出以后，它不属于任何街道，${to}的人马上就看不到它了。`,
      `It then belongs to no office, and the staff of ${to} lose it at once.`,
    );
  if (!from)
    return said(
      `${to}的人以后能看到它的业主资料和联名。`,
      `The staff of ${to} can then read its owners’ data and petitions.`,
    );
  return said(
    `从${from}划到${to}。${from}的人马上就看不到它了。`,
    `It moves from ${from} to ${to}. The staff of ${from} lose it at once.`,
  );
}

async function moveEstate(): Promise<void> {
  const estate = estateToMove.value;
  if (!estate) return;
  const [params, isInThisOffice] = [{ path: { community: estate.id } }, findOfficeId(estate) === office];
  await (isInThisOffice
    ? api.DELETE('/api/v1/communities/{community}/office', { params })
    : api.PUT('/api/v1/communities/{community}/office', { params, body: { office } }));
  newOfficeByEstate.set(estate.id, isInThisOffice ? '' : office);
  estateToMove.value = undefined;
}
</script>

<template>
  <section class="card">
    <header
      ><h2>{{ say(T.ownEstates) }}</h2><p>{{ say(T.estatesHint) }}</p></header
    >
    <FindForm v-model="searchText" />
    <MoreRows :key="searchText" :page="loadPage">
      <template #default="{ rows }">
        <ul class="list">
          <li v-for="estate in rows.filter((row) => !row.rehearsal_of)" :key="estate.id">
            <div class="grow" lang="zh-CN"><strong>{{ estate.name }}</strong><p>{{ estate.address }}</p></div>
            <span v-if="findOfficeId(estate) === office" class="tag good" role="status">{{
              say(T.estateAssigned)
            }}</span>
            <span v-else-if="findOfficeId(estate)" class="tag" lang="zh-CN">{{
              findOfficeName(findOfficeId(estate))
            }}</span>
            <span v-else class="tag">{{ say(T.noStreet) }}</span>
            <button type="button" class="small-button" @click="estateToMove = estate">{{
              say(moveButtonLabel(estate))
            }}</button>
          </li>
        </ul>
      </template>
      <template #none><p class="empty">{{ say(searchText ? T.noMatch : T.noEstate) }}</p></template>
    </MoreRows>
    <ReasonDialog
      v-if="estateToMove"
      :heading="said(estateToMove.name, estateToMove.name)"
      :note="describeMove(estateToMove)"
      :reasons="[{ value: 'move', name: moveButtonLabel(estateToMove) }]"
      :name="moveButtonLabel(estateToMove)"
      :act="moveEstate"
      @close="estateToMove = undefined"
    />
  </section>
</template>
