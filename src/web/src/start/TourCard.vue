<script setup lang="ts">
/** The demo's three steps, and the button for the one that comes next. */
import { ArrowRight, Check } from 'lucide';
import { computed } from 'vue';
import { say } from '../base/lang.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import { service } from '../base/service.ts';
import { beAuditor, beChair, beOwner, restart, tour } from '../demo/tour.ts';
import { T as DEMO } from '../demo/words.ts';
import { T, TOUR } from './words.ts';

const ACTIONS = [beOwner, beChair, beAuditor];

const current = computed((): number => {
  const stage = tour.progress?.stage;
  if (stage === 'result') return 2;
  return stage === 'closed' || service.ballot ? 1 : 0;
});
const isStopped = computed(() => tour.progress?.stage === 'stopped' && !tour.progress.busy);
</script>

<template>
  <section class="tour" aria-labelledby="tour">
    <div class="tour-head">
      <h2 id="tour"><span class="tag lamp">{{ say(DEMO.demo) }}</span> {{ say(T.tour) }}</h2>
      <p class="soft grow">{{ say(isStopped ? T.stopped : T.invented) }}</p>
      <button
        v-if="current > 0 || isStopped"
        type="button"
        class="button"
        :class="{ main: isStopped }"
        @click="restart"
        >{{
          say(DEMO.restart)
        }}</button
      >
      <button v-if="!isStopped" type="button" class="button main" @click="ACTIONS[current]?.()"
        >{{ say(T.begin(current + 1)) }}<AppIcon :icon="ArrowRight" class="after" /></button
      >
    </div>
    <ol>
      <li
        v-for="({ name, hint }, index) in TOUR"
        :key="index"
        class="row"
        :aria-current="index === current ? 'step' : undefined"
      >
        <span class="count" :class="{ solid: index <= current }" aria-hidden="true"
          ><AppIcon v-if="index < current" :icon="Check" /><template v-else>{{ index + 1 }}</template></span
        >
        <div><b>{{ say(name) }}</b><p class="soft">{{ say(hint) }}</p></div>
      </li>
    </ol>
  </section>
</template>
