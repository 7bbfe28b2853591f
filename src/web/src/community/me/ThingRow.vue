<script setup lang="ts">
/** One row of a card with the class `things`. */
import { ChevronRight } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t } from '../../i18n/index.ts';
import type { CardRow } from './thing.ts';

defineProps<{ thing: CardRow }>();

/** User-written text is identical in both languages, and is marked as Chinese. */
const langOf = ({ zh, en }: CardRow['title']): string | undefined => (zh === en ? 'zh-CN' : undefined);
</script>

<template>
  <component :is="thing.href ? 'a' : 'div'" class="row" :href="thing.href">
    <div class="grow">
      <p class="row thing-name">
        <b :lang="langOf(thing.title)">{{ t(thing.title) }}</b>{{ ' ' }}
        <span v-if="thing.tag" class="tag" :class="thing.tag.tone">{{ t(thing.tag.words) }}</span>
      </p>
      <p v-for="(line, index) in thing.lines" :key="index" class="soft" :lang="langOf(line)">{{ t(line) }}</p>
      <p v-if="thing.reply" class="reply" :lang="langOf(thing.reply)">{{ t(thing.reply) }}</p>
    </div>
    <span v-if="thing.action" class="thing-action">{{ t(thing.action) }}</span>
    <AppIcon v-else-if="thing.href && !thing.tag" class="soft" :icon="ChevronRight" />
  </component>
</template>
