<script setup lang="ts">
/** Members with their photos, and a line below each name. */
import { UserRound } from 'lucide';
import { reactive } from 'vue';
import type { Schema } from '../../base/asked.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import './committee.css';

defineProps<{ members: readonly Schema<'PublicMember'>[] }>();
defineSlots<{ default(given: { member: Schema<'PublicMember'>; index: number }): unknown }>();
/** Photos are taken down some years after the election. */
const missing = reactive(new Set<string>());
</script>

<template>
  <ul class="faces committee-faces">
    <li v-for="(member, index) in members" :key="index">
      <img v-if="member.photo && !missing.has(member.photo)" class="face" :src="member.photo" alt="" @error="missing.add(member.photo)" />
      <span v-else class="face"><AppIcon :icon="UserRound" /></span>
      <span lang="zh-CN">{{ member.name }}</span><br />
      <span class="soft"><slot :member="member" :index="index" /></span>
    </li>
  </ul>
</template>
