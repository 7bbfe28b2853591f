<script setup lang="ts">
/** One row of a card with the class `things`. */
import { ChevronRight } from 'lucide';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { CardRow } from './thing.ts';

defineProps<{ thing: CardRow }>();

/** User-written text is identical in both languages, and is marked as Chinese. */
const langOf = ({ zh, en }: CardRow['title']): string | undefined => (zh === en ? 'zh-CN' : undefined);
</script>

<template>
  <component :is="thing.href ? 'a' : 'div'" class="row" :href="thing.href">
    <div class="grow">
      <p class="row thing-name">
        <b :lang="langOf(thing.title)">{{ say(thing.title) }}</b>{{ ' ' }}
        <span v-if="thing.tag" class="tag" :class="thing.tag.tone">{{ say(thing.tag.words) }}</span>
      </p>
      <p v-for="(line, index) in thing.lines" :key="index" class="soft" :lang="langOf(line)">{{ say(line) }}</p>
      <p v-if="thing.reply" class="reply" :lang="langOf(thing.reply)">{{ say(thing.reply) }}</p>
    </div>
    <span v-if="thing.action" class="thing-action">{{ say(thing.action) }}</span>
    <AppIcon v-else-if="thing.href && !thing.tag" class="soft" :icon="ChevronRight" />
  </component>
</template>
