<script setup lang="ts">
/** Lists the homes that were promised a visit, earliest first. */
import { DoorClosed } from 'lucide';
import { computed } from 'vue';
import { deadline, room, short } from '../base/figures.ts';
import GoRow from '../base/parts/GoRow.vue';
import { t } from '../i18n/index.ts';
import { findDue } from './homes.ts';
import { goTo } from './place.ts';
import { labelHome } from './rounds.ts';
import type { Round } from './storage.ts';
import { promisedBy, TEXTS } from './words.ts';

const { round } = defineProps<{ round: Round }>();
const homes = computed(() =>
  round.doors.filter(findDue).sort((one, other) => findDue(one).localeCompare(findDue(other))),
);
</script>

<template>
  <template v-if="homes.length > 0">
    <h2>{{ t(TEXTS.promised) }}</h2>
    <div class="card list">
      <GoRow
        v-for="home in homes"
        :key="home.number"
        :icon="DoorClosed"
        @click="goTo({ poll: round.poll, door: home.number })"
      >
        <span class="grow">
          <b>{{ t(room(home)) }}</b>
          {{ ' ' }}
          <span class="tag warn">{{ t(labelHome(home)) }}</span>
          {{ ' ' }}
          <span class="small soft keep date">{{ t(promisedBy(short(deadline(findDue(home))))) }}</span>
        </span>
      </GoRow>
    </div>
  </template>
</template>
