<script setup lang="ts">
/** Previews the candidates and the agenda before voting opens. */
import { computed, watch } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { money } from '../../base/money.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { linkTo } from '../place.ts';
import { path, type Poll } from '../poll.ts';
import FacesCard from './FacesCard.vue';

const { poll } = defineProps<{ poll: Poll }>();
const query = useQuery(async () => {
  if (!poll.candidates) return [];

  const { candidates, dropped } = await fetchJson(path('candidates'));
  const removed = [...dropped, ...poll.struck];
  return candidates.filter((_, position) => !removed.some(({ candidate }) => candidate === position));
});
watch([() => poll.candidates?.digest, () => poll.struck.length], () => void query.again());

const describeCandidateCount = (count: number): string => t(bilingual(`${count} 位候选人`, `Candidates: ${count}`));
const RESUMES = bilingual('看简历', 'Résumés');
const ANNEXES = bilingual('看附件', 'See the attachments');
/** Before the announcement, attachments are listed but cannot be opened. */
const ANNEX_LIST = bilingual('看附件目录', 'See the list of attachments');
const annexes = computed(() =>
  [poll, ...poll.items].flatMap((source) => ('annexes' in source ? (source.annexes ?? []) : [])),
);
const ITEMS = bilingual('这次要表决', 'To be decided');
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="query">
    <FacesCard
      v-if="value.length > 0"
      :title="describeCandidateCount(value.length)"
      :faces="value"
      :link="t(RESUMES)"
      :href="linkTo('candidates')"
    />
  </AskedPart>
  <section v-if="poll.items.length > 0" class="card" aria-labelledby="agenda">
    <h2 id="agenda">{{ t(ITEMS) }}</h2>
    <ol class="agenda">
      <li v-for="(item, index) in poll.items" :key="index">
        <span class="ordinal">{{ index + 1 }}</span>{{ ' ' }}
        <span class="grow" lang="zh-CN">
          {{ item.title }}<span v-if="item.type === 'choice'" class="soft small">
            <br />{{ item.offers.map(({ name }) => name).join('、') }}
          </span>
          <b v-else-if="item.type === 'matter' && item.amount">
            <br />{{ t(money(item.amount)) }}
          </b>
        </span>
      </li>
    </ol>
    <a v-if="annexes.length > 0" class="button" :href="linkTo('items')">{{ t(poll.meeting ? ANNEXES : ANNEX_LIST) }}</a>
  </section>
</template>
