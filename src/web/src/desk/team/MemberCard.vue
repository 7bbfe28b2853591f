<script setup lang="ts">
/** One member of the team with their duties. */
import { UserRound } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t } from '../../i18n/index.ts';
import type { Duty } from './duties.ts';

defineProps<{ name: string; duties: readonly Duty[] }>();
defineSlots<{ title(): unknown; side?(): unknown; default(): unknown }>();
</script>

<template>
  <div class="team-member">
    <div class="team-name">
      <span class="team-initial" lang="zh-CN" aria-hidden="true">
        <template v-if="name">{{ [...name][0] }}</template>
        <AppIcon v-else :icon="UserRound" />
      </span>
      <div class="grow"><slot name="title" /></div>
    </div>
    <slot name="side" />
    <ul>
      <li v-for="{ icon, text } in duties" :key="text.en">
        <AppIcon :icon="icon" />{{ t(text) }}
      </li>
    </ul>
    <div class="team-status"><slot /></div>
  </div>
</template>
