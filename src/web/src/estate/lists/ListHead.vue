<script setup lang="ts">
/** The header of every screen of a consultation. The slot contains the title. */
import { say } from '../../base/lang.ts';
import { describeState, PURPOSES } from './headline.ts';
import type { NamedList } from './list.ts';
import './wording.css';
import { T } from './words.ts';

defineProps<{ list: NamedList }>();
</script>

<template>
  <p class="list-state"
    ><span class="tag" :class="{ lamp: list.takes_lines }">{{ say(PURPOSES[list.purpose]) }}</span>
    {{ say(describeState(list)) }}</p
  >
  <slot />
  <p v-if="list.purpose !== 'signed_vote'" class="list-fact"><b>{{ say(T.noDecision) }}</b></p>
</template>
