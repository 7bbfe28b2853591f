<script setup lang="ts">
/** Shows members with their photos. The slot adds a caption below each name. */
import { UserRound } from 'lucide';
import { reactive } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { Schema } from '../../base/query.ts';
import './committee.css';

defineProps<{ members: readonly Schema<'PublicMember'>[] }>();
defineSlots<{ default(props: { member: Schema<'PublicMember'>; index: number }): unknown }>();
/** URLs of photos that failed to load. The service removes photos some years after the election. */
const missingPhotos = reactive(new Set<string>());
</script>

<template>
  <ul class="faces committee-faces">
    <li v-for="(member, index) in members" :key="index">
      <img
        v-if="member.photo && !missingPhotos.has(member.photo)"
        class="face"
        :src="member.photo"
        alt=""
        @error="missingPhotos.add(member.photo)"
      />
      <span v-else class="face"><AppIcon :icon="UserRound" /></span>
      <span lang="zh-CN">{{ member.name }}</span>
      <br />
      <span class="soft"><slot :member="member" :index="index" /></span>
    </li>
  </ul>
</template>
