<script setup lang="ts">
/** Links from the community's home screen to its committee, if it has one. */
import { ChevronRight, Users } from 'lucide';
import { said } from '../../audit/said.ts';
import { ask } from '../../base/asked.ts';
import { TERM_ENDED, UNCONFIRMED } from '../../base/committee.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { linkTo } from '../../public/place.ts';
import { readCommittee } from './committee.ts';

const termQuery = ask(readCommittee);
const NAME = said('业委会', 'Committee');
</script>

<template>
  <a v-if="termQuery.value" class="go" :href="linkTo('committee')">
    <AppIcon :icon="Users" />
    <span class="grow">
      {{ say(NAME) }}
      <span v-if="termQuery.value.has_ended" class="tag warn">{{ say(TERM_ENDED) }}</span>
      <span v-else-if="termQuery.value.unconfirmed" class="tag warn">{{ say(UNCONFIRMED) }}</span>
    </span>
    <AppIcon :icon="ChevronRight" />
  </a>
</template>
