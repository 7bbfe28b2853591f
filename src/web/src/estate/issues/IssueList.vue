<script setup lang="ts">
/** The estate's issues, those of this device first. */
import { Plus } from 'lucide';
import { computed, ref, shallowRef } from 'vue';
import { said } from '../../audit/said.ts';
import { fetchJson } from '../../base/api.ts';
import { ask, orNone, query, type Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import TextField from '../../base/parts/TextField.vue';
import { countIssues, type Issue } from './issue.ts';
import IssueCards from './IssueCards.vue';
import { listOwn } from './own.ts';
import { T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const path = `communities/${community}/issues` as const;
const count = shallowRef<Schema<'IssueFigures'>>();
async function page(cursor: string | undefined): Promise<Schema<'PublicIssues'>> {
  const read = await fetchJson(`${path}${query({ cursor })}`);
  count.value = read.count;
  return read;
}

const asked = ask(() => Promise.all(listOwn(community).map((number) => orNone(fetchJson(`${path}/${number}`)))));
const own = computed(() => (asked.value ?? []).flatMap((issue) => issue ?? []));
const withoutOwn = (issues: readonly Issue[]): Issue[] => issues.filter(({ number }) => own.value.every((one) => one.number !== number));

const typed = ref('');
const find = (): void => void (location.hash = `#/issues/${typed.value.normalize('NFKC').replace(/\D/g, '') || 0}`);
</script>

<template>
  <div class="issues-head">
    <div>
      <h1 tabindex="-1">{{ say(T.heading) }}</h1>
      <p v-if="count" class="soft small">{{ say(countIssues(count)) }}</p>
    </div>
    <a class="button" href="#/issues/new"><AppIcon :icon="Plus" />{{ say(T.raise) }}</a>
  </div>
  <template v-if="own.length > 0">
    <h2>{{ say(T.own) }}</h2>
    <IssueCards :issues="own" />
  </template>
  <MoreRows :page="page">
    <template #default="{ rows }">
      <template v-if="withoutOwn(rows).length > 0">
        <h2 v-if="own.length > 0">{{ say(T.others) }}</h2>
        <IssueCards :issues="withoutOwn(rows)" />
      </template>
    </template>
    <template #none><p v-if="own.length === 0" class="card">{{ say(T.none) }}</p></template>
  </MoreRows>
  <p v-if="count?.waiting" class="soft small">{{ say(said(`全小区有 ${count.waiting} 件等待受理，受理以后公开摘要。`, `${count.waiting} not taken up yet; a summary is published once they are.`)) }}</p>
  <FoldPart :title="say(T.find)">
    <form @submit.prevent="find">
      <TextField v-model="typed" :label="say(T.number)" :most="9" inputmode="numeric" />
      <button type="submit" class="button">{{ say(T.look) }}</button>
    </form>
  </FoldPart>
</template>
