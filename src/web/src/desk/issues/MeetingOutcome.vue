<script setup lang="ts">
/**
 * Shows the resolutions of the meeting that discussed an issue. The meeting may have had other items, so the staff
 * choose which resolution to quote.
 */
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, chineseOnly, t } from '../../i18n/index.ts';
import type { Resolution } from '../meetings/meeting.ts';
import { readMeeting } from '../meetings/requests.ts';
import { describeVerdict, TEXTS } from '../meetings/words.ts';

const { community, id } = defineProps<{ community: string; id: string }>();
const emit = defineEmits<{ quote: [string] }>();
const QUOTE_LABEL = bilingual('写进答复', 'Quote in the reply');
/** The quotation is always in Chinese, like all replies. */
const quote = (title: string, { text, verdict, owners_matter: isOwnersMatter }: Resolution): void =>
  emit('quote', chineseOnly(`${title}表决（${describeVerdict(verdict, isOwnersMatter).name.zh}）：${text}`));
const meetingQuery = useQuery(() => readMeeting(community, id));
</script>

<template>
  <AskedPart v-slot="{ value: { title, resolutions } }" :asked="meetingQuery">
    <div class="panel">
      <p lang="zh-CN"><b>{{ title }}</b></p>
      <p v-if="resolutions.length === 0">{{ t(TEXTS.noVotes) }}</p>
      <p v-for="(resolution, index) in resolutions" :key="index">
        <span lang="zh-CN">{{ resolution.text }}</span>
        {{ ' ' }}
        <span class="tag" :class="describeVerdict(resolution.verdict, resolution.owners_matter).tone">
          {{ t(describeVerdict(resolution.verdict, resolution.owners_matter).name) }}
        </span>{{ ' ' }}
        <button type="button" class="small-button" @click="quote(title, resolution)">{{ t(QUOTE_LABEL) }}</button>
      </p>
    </div>
  </AskedPart>
</template>
