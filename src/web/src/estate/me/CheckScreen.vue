<script setup lang="ts">
/** `#/check` starts an in-person check. `#/check/POLL` then returns to the ballot that this tab has open. */
import { said } from '../../audit/said.ts';
import CheckFlow from '../../base/identity/check/CheckFlow.vue';
import { linkTo } from '../../public/place.ts';
import type { Estate } from '../estate.ts';

const { subpath: poll } = defineProps<{ estate: Estate; subpath: string }>();

const T = {
  toHome: said('去“我家”看看', 'Go to My Home'),
  toBallot: said('继续投票', 'Continue voting'),
};

const goOn = (): void => location.replace(poll ? `/v/${encodeURIComponent(poll)}` : linkTo('me'));
</script>

<template>
  <CheckFlow :community="estate.id" :done-label="poll ? T.toBallot : T.toHome" @done="goOn" />
</template>
