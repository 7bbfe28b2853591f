<script setup lang="ts">
/** What the meeting to which an issue was brought has resolved. */
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { readMeeting } from '../meetings/requests.ts';
import { T, VERDICTS } from '../meetings/words.ts';

const { community, id } = defineProps<{ community: string; id: string }>();
const asked = ask(() => readMeeting(community, id));
</script>

<template>
  <AskedPart v-slot="{ value: { title, resolutions } }" :asked="asked">
    <div class="panel">
      <p lang="zh-CN"><b>{{ title }}</b></p>
      <p v-if="resolutions.length === 0">{{ say(T.noVotes) }}</p>
      <p v-for="({ text, verdict }, index) in resolutions" :key="index">
        <span lang="zh-CN">{{ text }}</span> <span class="tag" :class="VERDICTS[verdict].tone">{{ say(VERDICTS[verdict].name) }}</span>
      </p>
    </div>
  </AskedPart>
</template>
