<script setup lang="ts">
/** Shows one row per consultation. */
import { say } from '../../base/lang.ts';
import { linkTo } from '../link.ts';
import type { NamedList } from './list.ts';
import { extentLabel, periodLabel, PURPOSES, stateLabel } from './words.ts';

defineProps<{ community: string; lists: readonly NamedList[] }>();
</script>

<template>
  <ul class="list">
    <li v-for="list in lists" :key="list.id">
      <div class="grow">
        <RouterLink :to="linkTo(`lists/${list.id}`, community)" lang="zh-CN"
          ><strong>{{ list.title }}</strong></RouterLink
        >
        <small class="apart">{{ say(PURPOSES[list.purpose]) }} · {{ say(extentLabel(list.extent)) }}</small>
      </div>
      <small v-if="list.state !== 'draft'" class="apart minor">{{ say(periodLabel(list)) }}</small>
      <span class="tag apart" :class="list.state === 'open' && (list.takes_lines ? 'good' : 'warn')">{{
        say(stateLabel(list))
      }}</span>
    </li>
  </ul>
</template>
