<script setup lang="ts">
/** The doors that wait for another visit, and all stairs. */
import { moment, room } from '../base/figures.ts';
import { useForm } from '../base/form.ts';
import { say } from '../base/lang.ts';
import FormProblem from '../base/parts/FormProblem.vue';
import ReadingTools from '../base/ReadingTools.vue';
import { signOut } from '../desk/session.ts';
import { nameStair } from '../desk/words.ts';
import { findLastVisit, groupByStair, judgeDoor, needsCare, type Door } from './doors.ts';
import { opensOffline } from './offline.ts';
import { phone, refresh } from './phone.ts';
import { goTo } from './place.ts';
import { forgetSnapshot, type Round } from './storage.ts';
import { STATUSES, T, toDeliver } from './words.ts';

defineProps<{ rounds: readonly Round[] }>();
const appointment = (door: Door): string => findLastVisit(door)?.come_back_at ?? '';
const listCare = (doors: readonly Door[]): Door[] => doors.filter(needsCare).sort((one, other) => appointment(one).localeCompare(appointment(other)));
const readScreen = (): string => document.querySelector('main')?.innerText ?? '';
const { problem, send } = useForm();
</script>

<template>
  <h1>{{ say(T.heading) }}</h1>
  <p v-if="rounds.every(({ doors }) => doors.length === 0)" class="panel">{{ say(T.none) }}</p>
  <section v-for="{ poll, title, doors } in rounds.filter((round) => round.doors.length > 0)" :key="poll">
    <p class="hint" lang="zh-CN">{{ title }}</p>
    <button type="button" class="button main" @click="goTo({ poll, scans: true })">{{ say(T.scan) }}</button>
    <button v-for="stair in groupByStair(doors)" :key="stair[0].number" type="button" class="button line" @click="goTo({ poll, stair: stair[0].number })">
      <b>{{ say(nameStair(stair[0])) }}</b> <span>{{ say(toDeliver(stair.filter(({ state }) => state === 'waiting').length)) }}</span>
    </button>
    <h2 v-if="doors.some(needsCare)">{{ say(T.care) }}</h2>
    <button v-for="door in listCare(doors)" :key="door.number" type="button" class="button line" :class="judgeDoor(door)" @click="goTo({ poll, door: door.number })">
      <b>{{ say(room(door)) }}</b> <span>{{ say(judgeDoor(door) === 'come_back' ? moment(appointment(door)) : STATUSES[judgeDoor(door)]) }}</span>
    </button>
  </section>
  <p class="hint">{{ say(opensOffline ? T.ready : T.keepOpen) }}</p>
  <p v-if="phone.problem" class="panel warn">{{ phone.problem.code === 'offline' ? say(T.noSignal) : phone.problem.message }}</p>
  <p v-if="phone.taps.some(({ account }) => account !== phone.snapshot?.account)" class="panel warn">{{ say(T.others) }}</p>
  <button type="button" class="button" :disabled="phone.sending" @click="refresh">{{ say(T.refresh) }}</button>
  <ReadingTools :reads="readScreen" />
  <FormProblem :problem="problem" />
  <button type="button" class="quiet" @click="send(() => signOut(forgetSnapshot))"><span lang="zh-CN">{{ phone.snapshot?.name }}</span> · {{ say(T.signOut) }}</button>
</template>
