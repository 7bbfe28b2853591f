<script setup lang="ts">
/** Lists a street office's estates. The search covers all estates of the service, so that they can be assigned to this office. */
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
const words = ref('');
const page = (cursor: string | undefined) => findEstates(words.value, cursor, words.value ? '' : office);
/** The new office of each estate moved on this screen. It lets a row update without a reload, which would lose the scroll position. */
const moved = reactive(new Map<string, string>());
const officeOf = (estate: Schema<'Community'>): string | undefined => moved.get(estate.id) ?? estate.office;

const nameOf = (id: string | undefined): string | undefined => offices.find((other) => other.id === id)?.name;
const buttonFor = (estate: Schema<'Community'>): Said => (officeOf(estate) === office ? T.leave : T.assign);
/** The estate whose move has to be confirmed. */
const chosen = ref<Schema<'Community'>>();

function describeMove(estate: Schema<'Community'>): Said {
  const [from, to] = [nameOf(officeOf(estate)), nameOf(office) ?? ''];
  if (officeOf(estate) === office)
    return said(`划出以后，它不属于任何街道，${to}的人马上就看不到它了。`, `It then belongs to no office, and the staff of ${to} lose it at once.`);
  if (!from) return said(`${to}的人以后能看到它的业主资料和联名。`, `The staff of ${to} can then read its owners’ data and petitions.`);
  return said(`从${from}划到${to}。${from}的人马上就看不到它了。`, `It moves from ${from} to ${to}. The staff of ${from} lose it at once.`);
}

async function moveChosen(): Promise<void> {
  const estate = chosen.value;
  if (!estate) return;
  const [params, isIn] = [{ path: { community: estate.id } }, officeOf(estate) === office];
  await (isIn
    ? api.DELETE('/api/v1/communities/{community}/office', { params })
    : api.PUT('/api/v1/communities/{community}/office', { params, body: { office } }));
  moved.set(estate.id, isIn ? '' : office);
  chosen.value = undefined;
}
</script>

<template>
  <section class="card">
    <header
      ><h2>{{ say(T.ownEstates) }}</h2><p>{{ say(T.estatesHint) }}</p></header
    >
    <FindForm v-model="words" />
    <MoreRows :key="words" :page="page">
      <template #default="{ rows }">
        <ul class="list">
          <li v-for="estate in rows.filter((row) => !row.rehearsal_of)" :key="estate.id">
            <div class="grow" lang="zh-CN"><strong>{{ estate.name }}</strong><p>{{ estate.address }}</p></div>
            <span v-if="officeOf(estate) === office" class="tag good" role="status">{{ say(T.assigned) }}</span>
            <span v-else-if="officeOf(estate)" class="tag" lang="zh-CN">{{ nameOf(officeOf(estate)) }}</span>
            <span v-else class="tag">{{ say(T.noStreet) }}</span>
            <button type="button" class="small-button" @click="chosen = estate">{{ say(buttonFor(estate)) }}</button>
          </li>
        </ul>
      </template>
      <template #none><p class="empty">{{ say(words ? T.noMatch : T.noEstate) }}</p></template>
    </MoreRows>
    <ReasonDialog
      v-if="chosen"
      :heading="said(chosen.name, chosen.name)"
      :note="describeMove(chosen)"
      :reasons="[{ value: 'move', name: buttonFor(chosen) }]"
      :name="buttonFor(chosen)"
      :act="moveChosen"
      @close="chosen = undefined"
    />
  </section>
</template>
