<script setup lang="ts">
/** The sidebar, with the logo, the community switcher and the menu. */
import { RouterLink } from 'vue-router';
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import BrandMark from '../../base/parts/BrandMark.vue';
import { moment } from '../calendar.ts';
import { W } from '../words.ts';
import EstateSwitch from './EstateSwitch.vue';
import type { MenuEntry } from './menu.ts';
import TaskBadge from './TaskBadge.vue';

defineProps<{
  community: Schema<'CommunityWork'> | undefined;
  offices: Schema<'Me'>['offices'];
  entries: readonly MenuEntry[];
}>();
defineEmits<{ chosen: [entry: MenuEntry] }>();
const REHEARSAL = said(
  '彩排，不作数。自动删除时间：',
  'This is a rehearsal and does not count. It will be deleted on ',
);
</script>

<template>
  <nav id="menu" class="side" :aria-label="say(W.menu)">
    <BrandMark :subtitle="say(W.desk)" />
    <EstateSwitch v-if="community" :community="community" />
    <div v-else-if="offices" class="estate-switch"
      ><p><b v-for="{ id, name } in offices" :key="id" lang="zh-CN">{{ name }}</b></p></div
    >
    <p v-if="community?.rehearsal_until" class="panel warn small"
      >{{ say(REHEARSAL) }}{{ say(moment(community.rehearsal_until)) }}</p
    >
    <div class="menu">
      <template v-for="(entry, index) in entries" :key="entry.name.en">
        <p v-if="entry.group && entry.group !== entries[index - 1]?.group">{{ say(entry.group) }}</p>
        <RouterLink :to="entry.to" :aria-current="entry.lit ? 'page' : undefined" @click="$emit('chosen', entry)">
          <AppIcon :icon="entry.icon" />
          <span class="grow">{{ say(entry.name) }}</span>
          <TaskBadge :count="entry.tasks" />
        </RouterLink>
      </template>
    </div>
  </nav>
</template>
