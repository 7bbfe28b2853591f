<script setup lang="ts">
/** `#/lists/ID` shows a list to everybody. `#/lists/ID/own` lets an owner respond to it. */
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { path, type Estate } from '../estate.ts';
import RestoreNote from '../parts/RestoreNote.vue';
import { isRunning, toNamedList } from './list.ts';
import ListHead from './ListHead.vue';
import ListOverview from './ListOverview.vue';
import './lists.css';
import ResponseScreen from './ResponseScreen.vue';

defineOptions({ inheritAttrs: false });
const { subpath } = defineProps<{ estate: Estate; subpath: string }>();
const [id = '', view] = subpath.split('/');
const listQuery = ask(async () => toNamedList(await fetchJson(path(`lists/${encodeURIComponent(id)}`), { fresh: true })));
</script>

<template>
  <AskedPart v-slot="{ value: list }" :asked="listQuery">
    <ListHead :list="list"><h1 tabindex="-1" lang="zh-CN" :class="{ 'list-title': view === 'own' }">{{ list.title }}</h1></ListHead>
    <RestoreNote v-if="isRunning(list)" :estate="estate" about="list" :since="list.published_at" />
    <ResponseScreen v-if="view === 'own'" :list="list" :estate-name="estate.name" @outdated="listQuery.again()" />
    <ListOverview v-else :list="list" />
  </AskedPart>
</template>
