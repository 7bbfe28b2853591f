<script setup lang="ts">
/** Lines of the board, each leading to its entry or to its poll's notice. */
import { ChevronRight } from 'lucide';
import { CORRECTED, KINDS, noticeAddress, TAKEN_DOWN, type Line } from '../../base/board.ts';
import { day } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { linkTo } from '../../public/place.ts';

defineProps<{ lines: readonly Line[] }>();
</script>

<template>
  <a v-for="line in lines" :key="line.digest" class="go" :href="line.id ? linkTo('board', line.id) : noticeAddress(line)">
    <span class="grow">
      <span v-if="line.state === 'taken_down'" class="soft">{{ say(TAKEN_DOWN) }}</span>
      <span v-else lang="zh-CN">{{ line.title }}</span>
      <span class="soft below">
        {{ say(KINDS[line.kind]) }} · <span class="keep">{{ say(day(line.posted_at)) }}</span>{{ ' ' }}
        <span v-if="line.corrected" class="tag warn">{{ say(CORRECTED) }}</span>
      </span>
    </span>
    <AppIcon :icon="ChevronRight" />
  </a>
</template>
