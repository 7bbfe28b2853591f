<script setup lang="ts">
/** Lists the community's other current polls. Owners who have voted may not realise that each poll has its own slip. */
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { fetchJson } from '../api.ts';
import { NEVER_BEGAN } from '../lapse.ts';
import { useQuery } from '../query.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();

const PREPARING = bilingual('正在筹办', 'Being prepared');
const STATES: Readonly<Record<string, Bilingual>> = {
  roll_published: PREPARING,
  nominating: PREPARING,
  candidates_published: PREPARING,
  announced: bilingual('还没开始', 'Not open yet'),
  open: bilingual('正在投票', 'Voting now'),
  closed: bilingual('计票阶段', 'Counting'),
  counted: bilingual('计票完成', 'Counted'),
  published: bilingual('结果公示', 'Result'),
};
const HEADING = bilingual('本小区还有别的表决', 'Other polls in this community');
const SEPARATE_SLIPS = bilingual(
  '每次表决各有一张通知单或选票，收到几张就分别投几次。',
  'Each poll has its own slip or ballot. Please use each one you receive.',
);

// If this request fails, the list is simply omitted.
const others = useQuery(async () => {
  const { items } = await fetchJson(`communities/${encodeURIComponent(community)}/polls?limit=200`);
  return items.flatMap(({ id, title, state, never_began: neverBegan }) => {
    const tag = neverBegan ? NEVER_BEGAN : STATES[state];
    return tag && id !== poll ? [{ id, title, tag }] : [];
  });
});
</script>

<template>
  <section v-if="others.value?.length" class="card other-polls">
    <h2>{{ t(HEADING) }}</h2>
    <p v-for="{ id, title, tag } in others.value" :key="id">
      <span class="tag">{{ t(tag) }}</span>
      <a class="button" :href="`/p/${id}`" lang="zh-CN">{{ title }}</a>
    </p>
    <p class="small soft">{{ t(SEPARATE_SLIPS) }}</p>
  </section>
</template>
