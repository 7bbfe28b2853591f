<script setup lang="ts">
/** `#/check` starts an in-person check. `#/check/POLL` then returns to the ballot that this tab has open. */
import CheckFlow from '../../base/identity/check/CheckFlow.vue';
import { bilingual } from '../../i18n/text.ts';
import { linkTo } from '../../public/place.ts';
import type { Community } from '../community.ts';

const { subpath: poll } = defineProps<{ community: Community; subpath: string }>();

const TEXTS = {
  toHome: bilingual('去“我家”看看', 'Go to My Home'),
  toBallot: bilingual('继续投票', 'Continue voting'),
};

const goOn = (): void => location.replace(poll ? `/v/${encodeURIComponent(poll)}` : linkTo('me'));
</script>

<template>
  <CheckFlow :community="community.id" :done-label="poll ? TEXTS.toBallot : TEXTS.toHome" @done="goOn" />
</template>
