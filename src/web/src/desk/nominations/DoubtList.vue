<script setup lang="ts">
/** Names the candidates who cannot go on the ballot, and links to their nominations. */
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { COLON } from '../words.ts';
import { candidatesPath, type Place } from './nominations.ts';
import { DOUBTS, TEXTS } from './ruling-words.ts';

defineProps<{ place: Place; doubts: readonly Schema<'DoubtedCandidate'>[] }>();
</script>

<template>
  <p v-for="{ nomination, name, doubt } in doubts" :key="nomination" class="panel warn">
    <strong lang="zh-CN">{{ name }}</strong>{{ t(COLON) }}{{ t(DOUBTS[doubt]) }}
    <RouterLink class="small-button" :to="candidatesPath(place, nomination)">
      {{ t(TEXTS.check) }}
    </RouterLink>
  </p>
</template>
