<script setup lang="ts" generic="T extends Flat">
/** Shows the flats in a stairwell, with one row per floor. */
import type { Said } from '../audit/said.ts';
import { say } from '../base/lang.ts';
import { nameStair } from '../desk/words.ts';
import { groupByFloor, type Flat } from './doors.ts';
import { goTo } from './place.ts';

defineProps<{
  doors: readonly [T, ...T[]];
  describe: (door: T) => { key: number | string; word: Said; tone: string };
}>();
</script>

<template>
  <h1>{{ say(nameStair(doors[0])) }}</h1>
  <div v-for="floor in groupByFloor(doors)" :key="describe(floor[0]).key" class="floor">
    <button
      v-for="door in floor"
      :key="describe(door).key"
      type="button"
      class="door"
      :class="describe(door).tone"
      @click="goTo({ door: describe(door).key })"
    >
      <b lang="zh-CN">{{ door.room }}</b> {{ say(describe(door).word) }}
    </button>
  </div>
</template>
