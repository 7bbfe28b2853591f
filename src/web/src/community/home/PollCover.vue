<script setup lang="ts">
/** The home screen's header while voting is open. */
import { computed } from 'vue';
import { deadline, left, short } from '../../base/figures.ts';
import { serviceNow } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import type { Community } from '../community.ts';
import { PAGE_TEXTS } from '../words.ts';

const { poll } = defineProps<{ poll: Community['polls'][number] }>();

const ends = computed(() => {
  if (!poll.closes) return undefined;

  // A deadline at midnight belongs to the day before.
  const lastMoment = Date.parse(poll.closes) - 1;
  const weekday = (locale: string): string =>
    new Date(lastMoment).toLocaleDateString(locale, { weekday: 'short', timeZone: 'Asia/Shanghai' });

  const { zh, en } = short(deadline(poll.closes));
  const [date = '', time = ''] = zh.split(' ');
  return bilingual(`${date}（${weekday('zh-CN')}）${time} 截止`, `Ends ${weekday('en-GB')} ${en}`);
});

const OPEN = bilingual('正在投票', 'Voting now');
</script>

<template>
  <div class="cover">
    <p>
      <span class="tag lamp">{{ t(OPEN) }}</span>{{ ' ' }}
      <span v-if="poll.closes" class="keep">{{ t(left(poll.closes, serviceNow())) }}</span>
    </p>
    <h1 tabindex="-1" lang="zh-CN">{{ poll.title }}</h1>
    <p v-if="ends">{{ t(ends) }}</p>
    <div class="pair">
      <a class="button" :href="`/p/${poll.id}#/vote`">{{ t(PAGE_TEXTS.vote) }}</a>
      <a class="button outlined" :href="`/p/${poll.id}#/check`">{{ t(PAGE_TEXTS.checkBallot) }}</a>
    </div>
  </div>
</template>
