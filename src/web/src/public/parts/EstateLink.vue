<script setup lang="ts">
/** Leads from a poll to its estate's page. */
import { ChevronRight, House } from 'lucide';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';

defineProps<{ community: string }>();
const NAME = said('小区主页：公告、账目、议事', 'The estate’s page');
</script>

<template>
  <div class="card lines">
    <a class="go" :href="`/e/${community}`"><AppIcon :icon="House" /><span class="grow">{{ say(NAME) }}</span><AppIcon :icon="ChevronRight" /></a>
  </div>
</template>
