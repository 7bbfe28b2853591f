<script setup lang="ts">
/** `#/lists/ID` is a list for everybody; `#/lists/ID/own` is where an owner takes part. */
import { json } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { path } from '../estate.ts';
import { describeState, PURPOSES } from './headline.ts';
import type { NamedList } from './list.ts';
import ListOverview from './ListOverview.vue';
import './lists.css';
import OwnScreen from './OwnScreen.vue';
import { T } from './words.ts';

defineOptions({ inheritAttrs: false });
const { more } = defineProps<{ more: string }>();
const [id = '', part] = more.split('/');
const asked = ask(() => json<NamedList>(path(`lists/${encodeURIComponent(id)}`), { fresh: true }));
</script>

<template>
  <AskedPart v-slot="{ value: list }" :asked="asked">
    <p class="list-state"><span class="tag" :class="{ lamp: list.takes_lines }">{{ say(PURPOSES[list.purpose]) }}</span> {{ say(describeState(list)) }}</p>
    <h1 tabindex="-1" lang="zh-CN" :class="{ 'list-title': part === 'own' }">{{ list.title }}</h1>
    <p v-if="list.purpose !== 'signed_vote'" class="list-fact"><b>{{ say(T.noDecision) }}</b></p>
    <OwnScreen v-if="part === 'own'" :list="list" @outdated="asked.again()" />
    <ListOverview v-else :list="list" />
  </AskedPart>
</template>
