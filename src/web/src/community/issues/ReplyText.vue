<script setup lang="ts">
/** Shows a reply's text if the reader may see it, and says why it is not public. */
import { computed } from 'vue';
import TakenDownNote from '../../base/parts/TakenDownNote.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { TEXTS } from './words.ts';

const { reply, position, held } = defineProps<{
  reply: Schema<'IssueReply'>;
  position: number;
  held: readonly Schema<'HeldReply'>[] | undefined;
}>();
const heldText = computed(() => held?.find((candidate) => candidate.reply === position)?.text);
const text = computed(() => (reply.awaits_approval ? heldText.value : reply.text));
</script>

<template>
  <p v-if="text" class="text" lang="zh-CN">{{ text }}</p>
  <TakenDownNote v-if="reply.taken_down" :mark="reply.taken_down" />
  <p v-if="reply.awaits_approval" class="soft">{{ t(TEXTS.awaitsApproval) }}</p>
  <p v-else-if="!text && !reply.taken_down" class="soft">{{ t(TEXTS.takenDown) }}</p>
</template>
