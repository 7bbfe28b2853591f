<script setup lang="ts">
/** The home screen's header while voting is open. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import { deadline, left, short } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { serviceNow } from '../../base/service.ts';
import type { Estate } from '../estate.ts';
import { W } from '../words.ts';

const { poll } = defineProps<{ poll: Estate['polls'][number] }>();

const ends = computed(() => {
  if (!poll.closes) return undefined;

  // A deadline at midnight belongs to the day before.
  const lastMoment = Date.parse(poll.closes) - 1;
  const weekday = (locale: string): string =>
    new Date(lastMoment).toLocaleDateString(locale, { weekday: 'short', timeZone: 'Asia/Shanghai' });

  const { zh, en } = short(deadline(poll.closes));
  const [date = '', time = ''] = zh.split(' ');
  return said(`${date}（${weekday('zh-CN')}）${time} 截止`, `Ends ${weekday('en-GB')} ${en}`);
});

const OPEN = said('正在投票', 'Voting now');
</script>

<template>
  <div class="cover">
    <p>
      <span class="tag lamp">{{ say(OPEN) }}</span>{{ ' ' }}
      <span v-if="poll.closes" class="keep">{{ say(left(poll.closes, serviceNow())) }}</span>
    </p>
    <h1 tabindex="-1" lang="zh-CN">{{ poll.title }}</h1>
    <p v-if="ends">{{ say(ends) }}</p>
    <div class="pair">
      <a class="button" :href="`/p/${poll.id}#/vote`">{{ say(W.vote) }}</a>
      <a class="button outlined" :href="`/p/${poll.id}#/check`">{{ say(W.checkBallot) }}</a>
    </div>
  </div>
</template>
