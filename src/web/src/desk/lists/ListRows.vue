<script setup lang="ts">
/** Shows one row per consultation. */
import { PURPOSES } from '../../base/purposes.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import type { NamedList } from './list.ts';
import { periodLabel, scopeLabel, stateLabel } from './words.ts';

defineProps<{ community: string; lists: readonly NamedList[] }>();
</script>

<template>
  <ul class="list">
    <li v-for="list in lists" :key="list.id">
      <div class="grow">
        <RouterLink :to="linkTo(`lists/${list.id}`, community)" lang="zh-CN">
          <strong>{{ list.title }}</strong>
        </RouterLink>
        <small class="apart">{{ t(PURPOSES[list.purpose]) }} · {{ t(scopeLabel(list.extent)) }}</small>
      </div>
      <small v-if="list.state !== 'draft'" class="apart minor">{{ t(periodLabel(list)) }}</small>
      <span class="tag apart" :class="list.state === 'open' && (list.takes_lines ? 'good' : 'warn')">
        {{ t(stateLabel(list)) }}
      </span>
    </li>
  </ul>
</template>
