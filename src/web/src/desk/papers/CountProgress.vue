<script setup lang="ts">
/** Shows other staff who the tellers are, how far the count has got, and what they can do while they wait. */
import { RefreshCw } from 'lucide';
import { computed } from 'vue';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { linkTo } from '../link.ts';
import StageList from '../parts/StageList.vue';
import { W } from '../words.ts';
import { rolesIn, usePlace } from '../work.ts';
import TellerNames from './TellerNames.vue';
import { PROGRESS as T } from './words.ts';

const { isOpened, isAgreed } = defineProps<{
  community: string;
  poll: string;
  /** Whether the ballot boxes have been opened. */
  isOpened: boolean;
  isAgreed: boolean;
}>();
defineEmits<{ refresh: [] }>();
const context = usePlace();
const stages = computed(() => [
  { name: T.open, isDone: isOpened },
  { name: T.count, isDone: isAgreed },
  { name: T.seal, isDone: false },
]);
const OTHER_TASKS = [
  ['objections', T.answer],
  ['notices', T.post],
  ['staff', T.replace],
] as const;
</script>

<template>
  <div class="grid halves">
    <section class="card">
      <header
        ><h2>{{ say(T.heading) }}</h2><p>{{ say(T.how) }}</p></header
      >
      <TellerNames :community="community" :poll="poll" />
      <StageList :stages="stages" />
      <button type="button" class="button" @click="$emit('refresh')"
        ><AppIcon :icon="RefreshCw" />{{ say(W.refresh) }}</button
      >
    </section>
    <section v-if="rolesIn(context.community.value).includes('chair')" class="card">
      <header><h2>{{ say(T.meanwhile) }}</h2></header>
      <ul class="lines">
        <li>{{ say(T.trustees) }}</li>
        <li v-for="[ path, name ] in OTHER_TASKS" :key="path"
          ><RouterLink :to="linkTo(path, community, poll)">{{ say(name) }}</RouterLink></li
        >
      </ul>
    </section>
  </div>
</template>
