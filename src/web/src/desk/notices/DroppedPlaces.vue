<script setup lang="ts">
/** Lists the locations that were dropped from final notices, and lets the chair restore them. */
import { computed } from 'vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { TEXTS } from './board-words.ts';

const { community, notices } = defineProps<{
  community: string;
  notices: readonly Schema<'Notice'>[];
  canRestore: boolean;
}>();
const emit = defineEmits<{ restored: [] }>();

const reasons = computed<Map<string, string>>(() => {
  const dropped = notices.flatMap((notice) => notice.dropped_places ?? []);
  return new Map(dropped.map(({ place, reason }) => [place, reason]));
});

const [restore, { sending, problem }] = useAction(async (place: string) => {
  const affected = notices.filter((notice) => notice.dropped_places?.some((dropped) => dropped.place === place));

  for (const { id, poll } of affected) {
    const request = { params: { path: { community, poll, notice: id } }, body: { place } };
    await api.POST('/api/v1/communities/{community}/polls/{poll}/notices/{notice}/restore-place', request);
  }
  emit('restored');
});
</script>

<template>
  <template v-if="reasons.size > 0">
    <h3>{{ t(TEXTS.dropped) }}</h3>
    <FormProblem :problem="problem" />
    <ul class="list">
      <li v-for="[ place, reason ] in reasons" :key="place">
        <div class="grow" lang="zh-CN">
          <strong>{{ place }}</strong>
          <p>{{ reason }}</p>
        </div>
        <button v-if="canRestore" type="button" class="small-button" :disabled="sending" @click="restore(place)">
          {{ t(TEXTS.restore) }}<span class="unseen" lang="zh-CN">
            {{ ' ' }}{{ place }}
          </span>
        </button>
      </li>
    </ul>
  </template>
</template>
