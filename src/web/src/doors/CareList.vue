<script setup lang="ts">
/** Lists the flats that need another visit, earliest first. */
import { ChevronRight, DoorClosed } from 'lucide';
import { computed } from 'vue';
import { deadline, moment, room, short } from '../base/figures.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import { t, type Bilingual } from '../i18n/index.ts';
import { findDue, findLastVisit, getDoorStatus, type Door } from './doors.ts';
import { goTo } from './place.ts';
import { promisedBy, STATUSES, TONES } from './words.ts';

const { heading, poll, doors } = defineProps<{ heading: Bilingual; poll: string; doors: readonly Door[] }>();
const findAppointment = (door: Door): string => findLastVisit(door)?.come_back_at ?? '';
const findTime = (door: Door): string => findDue(door) || findAppointment(door);
const sortedDoors = computed(() => [...doors].sort((one, other) => findTime(one).localeCompare(findTime(other))));
</script>

<template>
  <template v-if="doors.length > 0">
    <h2>{{ t(heading) }}</h2>
    <div class="card list">
      <button
        v-for="door in sortedDoors"
        :key="door.number"
        type="button"
        class="go"
        @click="goTo({ poll, door: door.number })"
      >
        <AppIcon :icon="DoorClosed" />
        <span class="grow">
          <b>{{ t(room(door)) }}</b>
          {{ ' ' }}
          <span class="tag" :class="TONES[getDoorStatus(door)]">
            {{
              t(
                getDoorStatus(door) === 'come_back'
                  ? short(moment(findAppointment(door)))
                  : STATUSES[getDoorStatus(door)],
              )
            }}
          </span>
          {{ ' ' }}
          <span v-if="findDue(door)" class="small soft keep date">
            {{ t(promisedBy(short(deadline(findDue(door))))) }}
          </span>
        </span>
        <AppIcon :icon="ChevronRight" />
      </button>
    </div>
  </template>
</template>
