<script setup lang="ts">
/**
 * Shows a consultation's subject, cost, questions and rules. The staff console's preview uses the same component, so
 * the two cannot differ.
 */
import { computed } from 'vue';
import { CONVENERS } from '../../base/conveners.ts';
import RelayedTag from '../../base/parts/RelayedTag.vue';
import TakenDownNote from '../../base/parts/TakenDownNote.vue';
import { t } from '../../i18n/index.ts';
import { describeAudience } from './headline.ts';
import type { NamedList, Shares } from './list.ts';
import ListShares from './ListShares.vue';
import ReadersNote from './ReadersNote.vue';
import './wording.css';
import { describeMajority, listOptions, TEXTS } from './words.ts';

const { list } = defineProps<{ list: NamedList; shares?: Shares | null; ownShare?: number | undefined }>();
defineSlots<{
  result?(): unknown;
  /** For a consultation that collects comments: the paragraphs of the draft. */
  draft?(): unknown;
  annexes(): unknown;
  /** The fields, if the consultation is answered on this screen. */
  answers?(): unknown;
}>();
const isUndecided = computed(() => !list.totals && list.state !== 'cancelled');
</script>

<template>
  <p v-if="list.state === 'cancelled'" class="panel warn">
    {{ t(list.head_count ? TEXTS.cancelledWithCountPrefix : TEXTS.cancelledPrefix) }}<span lang="zh-CN">{{ list.cancel_reason }}</span>
  </p>
  <slot name="result" />
  <TakenDownNote :mark="list.taken_down" />
  <ListShares v-if="shares" :shares="shares" :own-share="ownShare" :is-folded="Boolean($slots['answers'])">
    <p v-if="list.text" class="text" lang="zh-CN">{{ list.text }}</p>
    <slot name="annexes" />
  </ListShares>
  <template v-else>
    <slot v-if="list.purpose === 'comments'" name="draft" />
    <p v-else-if="list.text" class="text" lang="zh-CN">{{ list.text }}</p>
    <slot name="annexes" />
  </template>
  <p v-if="list.phone_note && isUndecided" class="panel warn">{{ t(list.phone_note) }}</p>
  <template v-if="$slots['answers']">
    <ReadersNote :list="list" is-brief />
    <slot name="answers" />
  </template>
  <template v-else>
    <ol v-if="isUndecided && list.purpose === 'opinion'" class="card list-questions" lang="zh-CN">
      <li v-for="({ text, multiple, options }, question) in list.questions" :key="question">
        {{ text }}{{ multiple ? TEXTS.several.zh : '' }}<br />
        <span class="small soft">{{ t(listOptions(options)) }}</span>
      </li>
    </ol>
    <p v-if="list.state === 'published'" class="small">{{ t(TEXTS.noticePeriodNote) }}</p>
    <p v-if="isUndecided && list.subject" class="small">{{ t(describeMajority(list.subject)) }}</p>
    <ReadersNote :list="list" />
  </template>
  <p v-if="isUndecided && list.questions.length > 0" class="small soft">{{ t(TEXTS.totalsLater) }}</p>
  <p class="small soft">
    {{ t(TEXTS.convenerPrefix) }}{{ t(CONVENERS[list.convener]) }}
    <RelayedTag :by="list.relayed_by" />
  </p>
  <p class="small soft">{{ t(describeAudience(list)) }}</p>
</template>
