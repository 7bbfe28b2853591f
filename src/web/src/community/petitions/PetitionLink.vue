<script setup lang="ts">
/** A link to a petition, as one row of a card. */
import GoRow from '../../base/parts/GoRow.vue';
import { STATES, TITLES, type Petition } from '../../base/petition.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import { describeEnd, TEXTS } from './words.ts';

defineProps<{ petition: Petition }>();
/** Returns the start of the text. It is shown because all petitions of one kind have the same title. */
const shorten = (text: string): string => text.replace(/^([^]{24})[^]+/u, '$1…');
</script>

<template>
  <GoRow :href="linkTo('petitions', petition.id)">
    <span class="grow">
      <b>{{ t(TITLES[petition.kind]) }}</b>
      <span v-if="petition.text" class="soft below" lang="zh-CN">{{ shorten(petition.text) }}</span>
      <span class="soft below">
        <span class="tag" :class="{ lamp: petition.state === 'open' }">
          {{ t(petition.answering_poll ? TEXTS.pollBegun : STATES[petition.state]) }}
        </span>
        {{ t(describeEnd(petition)) }}
      </span>
    </span>
  </GoRow>
</template>
