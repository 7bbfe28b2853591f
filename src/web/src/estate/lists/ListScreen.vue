<script setup lang="ts">
/** `#/lists/ID` is a list for everybody; `#/lists/ID/own` is where an owner takes part. */
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { path } from '../estate.ts';
import { toNamedList } from './list.ts';
import ListHead from './ListHead.vue';
import ListOverview from './ListOverview.vue';
import './lists.css';
import OwnScreen from './OwnScreen.vue';

defineOptions({ inheritAttrs: false });
const { more } = defineProps<{ more: string }>();
const [id = '', part] = more.split('/');
const asked = ask(async () => toNamedList(await fetchJson(path(`lists/${encodeURIComponent(id)}`), { fresh: true })));
</script>

<template>
  <AskedPart v-slot="{ value: list }" :asked="asked">
    <ListHead :list="list"><h1 tabindex="-1" lang="zh-CN" :class="{ 'list-title': part === 'own' }">{{ list.title }}</h1></ListHead>
    <OwnScreen v-if="part === 'own'" :list="list" @outdated="asked.again()" />
    <ListOverview v-else :list="list" />
  </AskedPart>
</template>
