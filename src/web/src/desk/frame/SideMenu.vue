<script setup lang="ts">
/** The sidebar, with the logo, the community switcher and the menu. */
import { RouterLink } from 'vue-router';
import AppIcon from '../../base/parts/AppIcon.vue';
import BrandMark from '../../base/parts/BrandMark.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { DESK_TEXTS } from '../words.ts';
import CommunitySwitch from './CommunitySwitch.vue';
import type { MenuEntry } from './menu.ts';
import TaskBadge from './TaskBadge.vue';

defineProps<{
  community: Schema<'CommunityWork'> | undefined;
  offices: Schema<'Me'>['offices'];
  entries: readonly MenuEntry[];
}>();
defineEmits<{ chosen: [entry: MenuEntry] }>();
const REHEARSAL = bilingual(
  '彩排，不作数。自动删除时间：',
  'This is a rehearsal and does not count. It will be deleted on ',
);
</script>

<template>
  <nav id="menu" class="side" :aria-label="t(DESK_TEXTS.menu)">
    <BrandMark :subtitle="t(DESK_TEXTS.desk)" />
    <CommunitySwitch v-if="community" :community="community" />
    <div v-else-if="offices" class="estate-switch">
      <p><b v-for="{ id, name } in offices" :key="id" lang="zh-CN">{{ name }}</b></p>
    </div>
    <p v-if="community?.rehearsal_until" class="panel warn small">
      {{ t(REHEARSAL) }}{{ t(moment(community.rehearsal_until)) }}
    </p>
    <div class="menu">
      <template v-for="(entry, index) in entries" :key="entry.name.en">
        <p v-if="entry.group && entry.group !== entries[index - 1]?.group">{{ t(entry.group) }}</p>
        <RouterLink :to="entry.to" :aria-current="entry.lit ? 'page' : undefined" @click="$emit('chosen', entry)">
          <AppIcon :icon="entry.icon" />
          <span class="grow">{{ t(entry.name) }}</span>
          <TaskBadge :count="entry.tasks" />
        </RouterLink>
      </template>
    </div>
  </nav>
</template>
