<script setup lang="ts">
/** Prompts tellers to print a paper log in advance, for use if the network fails. */
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { deadline } from '../calendar.ts';
import { api, read } from '../client.ts';
import SheetButton from '../parts/SheetButton.vue';
import { OFFLINE as T } from './words.ts';

const { community, poll, ended } = defineProps<{
  community: string;
  poll: string;
  /** Whether voting has ended. */
  ended: boolean;
}>();
defineEmits<{ closed: [] }>();
const params = { path: { community, poll } };
const offlineStatus = ask(() =>
  read(api.GET('/api/v1/communities/{community}/polls/{poll}/papers/offline', { params })),
);
const prepare = (): Promise<void> =>
  api.PUT('/api/v1/communities/{community}/polls/{poll}/papers/offline', { params }).then(() => offlineStatus.again());
</script>

<template>
  <AskedPart v-slot="{ value: { prepared, until } }" :asked="offlineStatus">
    <p v-if="ended" class="panel warn">{{ until ? say(T.until) + say(deadline(until)) : say(T.late) }}</p>
    <div v-else>
      <p v-if="!prepared" class="hint">{{ say(T.prepare) }}</p>
      <p class="actions"
        ><SheetButton
          v-bind="params.path"
          sheet="offline_form"
          :name="say(T.form)"
          :before="prepare"
          @closed="$emit('closed')"
        /></p
      >
    </div>
  </AskedPart>
</template>
