<script setup lang="ts">
/** A street office's estates. A search finds those of the whole service, to put them in. */
import { reactive, ref } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { api } from '../client.ts';
import FindForm from './FindForm.vue';
import { findEstates, type Office } from './offices.ts';
import { T } from './words.ts';

const { office, offices } = defineProps<{ office: string; offices: readonly Office[] }>();
const words = ref('');
const page = (cursor: string | undefined) => findEstates(words.value, cursor, words.value ? '' : office);
/** The offices of the estates that were moved here, so that the list stays where the reader is. */
const moved = reactive(new Map<string, string>());
const officeOf = (estate: Schema<'Community'>): string | undefined => moved.get(estate.id) ?? estate.office;

const { sending, problem, send } = useForm();
const toggle = (estate: Schema<'Community'>): Promise<void> =>
  send(async () => {
    const [params, isIn] = [{ path: { community: estate.id } }, officeOf(estate) === office];
    await (isIn
      ? api.DELETE('/api/v1/communities/{community}/office', { params })
      : api.PUT('/api/v1/communities/{community}/office', { params, body: { office } }));
    moved.set(estate.id, isIn ? '' : office);
  });
</script>

<template>
  <section class="card">
    <header><h2>{{ say(T.ownEstates) }}</h2><p>{{ say(T.estatesHint) }}</p></header>
    <FindForm v-model="words" />
    <FormProblem :problem="problem" />
    <MoreRows :key="words" :page="page">
      <template #default="{ rows }">
        <ul class="list">
          <li v-for="estate in rows.filter((row) => !row.rehearsal_of)" :key="estate.id">
            <div class="grow" lang="zh-CN"><strong>{{ estate.name }}</strong><p>{{ estate.address }}</p></div>
            <span v-if="officeOf(estate) === office" class="tag good" role="status">{{ say(T.assigned) }}</span>
            <span v-else-if="officeOf(estate)" class="tag" lang="zh-CN">{{ offices.find(({ id }) => id === officeOf(estate))?.name }}</span>
            <button type="button" class="small-button" :disabled="sending" @click="toggle(estate)">{{ say(officeOf(estate) === office ? T.leave : T.assign) }}</button>
          </li>
        </ul>
      </template>
      <template #none><p class="empty">{{ say(words ? T.noMatch : T.noEstate) }}</p></template>
    </MoreRows>
  </section>
</template>
