<script setup lang="ts">
/** Shows one consultation at any stage, from draft to result. */
import { ref } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { PURPOSES } from '../../base/purposes.ts';
import { useQuery } from '../../base/query.ts';
import DisclosurePart from '../../community/lists/DisclosurePart.vue';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import TakeDownButton from '../take-downs/TakeDownButton.vue';
import { labelled } from '../words.ts';
import { loadWork, usePlace } from '../work.ts';
import CommentsPart from './CommentsPart.vue';
import DraftPart from './DraftPart.vue';
import EvidenceCard from './EvidenceCard.vue';
import ResponsesPart from './ResponsesPart.vue';
import { readList } from './list.ts';
import ListContent from './ListContent.vue';
import './lists.css';
import ResultCard from './ResultCard.vue';
import RunningPart from './RunningPart.vue';
import AnnounceCard from './AnnounceCard.vue';
import VoteParts from './VoteParts.vue';
import { periodLabel, scopeLabel, stateLabel, TEXTS } from './words.ts';

const { community, id } = defineProps<{ community: string; id: string }>();
const path = { community, list: id };
const { isInGroup: mayAct } = usePlace();
const listQuery = useQuery(() => readList(path));
const showsResponses = ref(false);
async function reload(): Promise<void> {
  await Promise.all([listQuery.again(), loadWork()]);
}
</script>

<template>
  <p class="back"><RouterLink :to="linkTo('lists', community)">← {{ t(TEXTS.backToLists) }}</RouterLink></p>
  <AskedPart v-slot="{ value: list }" :asked="listQuery">
    <h1 lang="zh-CN">{{ list.title }}</h1>
    <p>
      <span
        v-if="list.state !== 'draft'"
        class="tag"
        :class="list.state === 'open' && (list.takes_lines ? 'good' : 'warn')"
      >
        {{ t(stateLabel(list)) }}
      </span>
      {{ t(PURPOSES[list.purpose]) }} · {{ t(scopeLabel(list.extent)) }} · {{ t(periodLabel(list)) }}
    </p>
    <p v-if="list.place_warning" class="panel warn">{{ t(list.place_warning) }}</p>
    <DraftPart v-if="list.state === 'draft'" :path="path" :list="list" :may-act="mayAct" :on-changed="reload" />
    <template v-else>
      <template v-if="list.state === 'cancelled'">
        <p class="panel warn text">{{ t(labelled(TEXTS.cancelledReasonLabel, list.cancel_reason ?? '')) }}</p>
        <DisclosurePart :list="list" />
        <CommentsPart v-if="list.purpose === 'comments'" :path="path" :list="list" :may-act="false" />
      </template>
      <template v-else-if="list.totals">
        <ResultCard :path="path" :list="list" :totals="list.totals" :may-act="mayAct" />
        <DisclosurePart :list="list" />
        <CommentsPart v-if="list.purpose === 'comments'" :path="path" :list="list" :may-act="mayAct" />
        <VoteParts :path="path" :list="list" />
        <AnnounceCard :path="path" :list="list" />
      </template>
      <RunningPart v-else :path="path" :list="list" :may-act="mayAct" :on-changed="reload">
        <VoteParts :path="path" :list="list" />
      </RunningPart>
      <EvidenceCard v-if="list.ended_at" :path="path" :list="list" />
      <FoldPart :title="t(TEXTS.content)"><ListContent :community="community" :list="list" /></FoldPart>
      <FoldPart
        :title="t(TEXTS.responses)"
        :hint="t(TEXTS.responsesHint)"
        @toggle="showsResponses = ($event.target as HTMLDetailsElement).open"
      >
        <ResponsesPart v-if="showsResponses" :path="path" :list="list" />
      </FoldPart>
      <p>
        <TakeDownButton
          :id="list.id"
          subject="list"
          :name="list.title"
          :has-files="list.annexes.length > 0"
          :mark="list.taken_down"
          @done="reload"
        />
      </p>
    </template>
  </AskedPart>
</template>
