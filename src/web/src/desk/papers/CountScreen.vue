<script setup lang="ts">
/** 计票: two tellers count apart from each other, and learn only where they differ. */
import { onBeforeUnmount, watch } from 'vue';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import { useRepeat } from '../repeat.ts';
import { loadWork } from '../work.ts';
import BalancePart from './BalancePart.vue';
import BoxesPart from './BoxesPart.vue';
import { useCountDraft } from './count-draft.ts';
import CountProgress from './CountProgress.vue';
import { usePapers } from './papers.ts';
import SealPart from './SealPart.vue';
import TallyForm from './TallyForm.vue';
import { T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const { params, asked, isTeller } = usePapers(community, poll);
const boxes = ask(() => read(api.GET('/api/v1/communities/{community}/polls/{poll}/papers/boxes', { params })));
const ENDED = ['closed', 'counted', 'published', 'final', 'filed'];
const draft = useCountDraft(poll);
// An area beside its choices can show whose paper it is, so the papers go as soon as they are not needed.
watch(
  () => asked.value?.papers.agreed,
  (agreed) => agreed && draft.clear(),
);

function askBeforeLeaving(event: Event): void {
  if (draft.fields.papers.length > 0) event.preventDefault();
}
window.addEventListener('beforeunload', askBeforeLeaving);
onBeforeUnmount(() => window.removeEventListener('beforeunload', askBeforeLeaving));

// Whoever only watches sees the tellers get on.
useRepeat(
  () => !isTeller.value && asked.value?.own.state === 'closed',
  () => Promise.all([asked.again(), boxes.again()]),
);

async function refresh(): Promise<void> {
  await Promise.all([asked.again(), boxes.again(), loadWork()]);
  window.scrollTo(0, 0);
}
</script>

<template>
  <h1 class="unseen">{{ say(T.count) }}</h1>
  <AskedPart v-slot="{ value: { own, papers } }" :asked="asked">
    <CountProgress
      v-if="!isTeller && own.state === 'closed' && papers.balance.returned > 0 && !papers.sealed_at"
      :community="community"
      :poll="poll"
      :is-opened="Boolean(boxes.value?.openings.length)"
      :is-agreed="Boolean(papers.agreed)"
      @refresh="refresh"
    />
    <SealPart
      v-if="papers.agreed"
      :community="community"
      :poll="poll"
      :papers="papers"
      :acts="isTeller"
      :lacks-photos="boxes.value?.photos === 0"
      @done="refresh"
    />
    <AskedPart v-if="ENDED.includes(own.state)" v-slot="{ value }" :asked="boxes">
      <BoxesPart
        v-if="papers.balance.issued > 0 || value.takes_entries"
        :own="own"
        :boxes="value"
        :returned="papers.balance.returned"
        :acts="isTeller"
        @done="refresh"
        @uploaded="boxes.again()"
      />
    </AskedPart>
    <p v-if="!ENDED.includes(own.state)" class="empty">{{ say(T.countWhen) }}</p>
    <template v-else-if="papers.balance.returned === 0 && !papers.agreed">
      <p v-if="boxes.value?.takes_entries === false" class="panel"
        >{{ say(T.noPapers) }}
        <RouterLink :to="linkTo('result', community, poll)">{{ say(T.toTrustees) }}</RouterLink></p
      >
    </template>
    <template v-else-if="!papers.agreed">
      <p v-if="papers.entered[0]" class="panel" role="status">
        {{ say(T.waitsForSecond) }}<span lang="zh-CN">{{ papers.entered[0].name }}</span>
        <button type="button" class="small-button apart" @click="refresh">{{ say(T.look) }}</button>
      </p>
      <TallyForm
        v-if="isTeller && boxes.value?.openings.length && draft.fields.round !== papers.round"
        :community="community"
        :poll="poll"
        :items="own.items"
        :papers="papers"
        :draft="draft"
        @done="refresh"
      />
    </template>
    <BalancePart :balance="papers.balance" />
  </AskedPart>
</template>
