<script setup lang="ts">
/** The header of every screen of a consultation. The slot contains the title. */
import { PURPOSES } from '../../base/purposes.ts';
import { t } from '../../i18n/index.ts';
import { describeState } from './headline.ts';
import type { NamedList } from './list.ts';
import './wording.css';
import { TEXTS } from './words.ts';

defineProps<{ list: NamedList }>();
</script>

<template>
  <p class="list-state">
    <span class="tag" :class="{ lamp: list.takes_lines }">{{ t(PURPOSES[list.purpose]) }}</span>
    {{ t(describeState(list)) }}
  </p>
  <slot />
  <p v-if="list.purpose !== 'signed_vote'" class="list-fact"><b>{{ t(TEXTS.noDecision) }}</b></p>
</template>
