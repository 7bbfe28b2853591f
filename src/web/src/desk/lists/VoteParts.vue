<script setup lang="ts">
/** The sections that only a recorded vote has: its objections, and a link to its cost shares. */
import { t } from '../../i18n/index.ts';
import ListObjections from '../issues/ListObjections.vue';
import { linkTo } from '../link.ts';
import type { ListPath, NamedList } from './list.ts';
import { TEXTS } from './words.ts';

defineProps<{ path: ListPath; list: NamedList }>();
</script>

<template>
  <template v-if="list.purpose === 'signed_vote'">
    <ListObjections :community="path.community" :list="path.list" />
    <section v-if="!list.totals || list.totals.verdict === 'carried'" class="card">
      <h2>{{ t(TEXTS.shares) }}</h2>
      <p>{{ t(TEXTS.sharesHint) }}</p>
      <RouterLink class="button" :to="linkTo(`lists/${path.list}/shares`, path.community)">
        {{ t(TEXTS.toShares) }}
      </RouterLink>
    </section>
  </template>
</template>
