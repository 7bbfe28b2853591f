<script setup lang="ts">
/** Names the candidates who no longer match the roll, and links to their nominations. */
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { COLON } from '../words.ts';
import { linkToNomination } from './nominations.ts';
import { DOUBTS, T } from './ruling-words.ts';

defineProps<{ community: string; poll: string; doubts: readonly Schema<'DoubtedCandidate'>[] }>();
</script>

<template>
  <p v-for="{ nomination, name, doubt } in doubts" :key="nomination" class="panel warn">
    <strong lang="zh-CN">{{ name }}</strong>{{ say(COLON) }}{{ say(DOUBTS[doubt]) }}
    <RouterLink class="small-button" :to="linkToNomination({ community, poll }, nomination)">{{
      say(T.check)
    }}</RouterLink>
  </p>
</template>
