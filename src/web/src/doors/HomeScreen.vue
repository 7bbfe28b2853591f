<script setup lang="ts">
/** Lists the flats that need another visit, followed by all stairwells. */
import { Building2, ChevronRight, LogOut, RefreshCw, ScanLine, TriangleAlert, WifiOff } from 'lucide';
import { extentSaid } from '../base/extent.ts';
import { useForm } from '../base/form.ts';
import { say } from '../base/lang.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import FormProblem from '../base/parts/FormProblem.vue';
import { signOut } from '../desk/session.ts';
import { nameStair } from '../desk/words.ts';
import { describeState, PURPOSES } from '../estate/lists/headline.ts';
import CareList from './CareList.vue';
import { findDue, groupByStair, needsFollowUp, type Door } from './doors.ts';
import { countUnanswered } from './households.ts';
import { hasPersistentStorage, needsSafari, opensOffline } from './offline.ts';
import { phone, refresh } from './phone.ts';
import { goTo } from './place.ts';
import { forgetSnapshot, type ListRound, type Round } from './storage.ts';
import { T, toAsk, toDeliver } from './words.ts';

defineProps<{
  rounds: readonly Round[];
  lists: readonly ListRound[];
  /** Whether each poll shows its own scan button. */
  scans: boolean;
}>();
const countWaiting = (doors: readonly Door[]): number =>
  doors.filter((door) => door.state === 'waiting' || findDue(door) !== '').length;
const { problem, send } = useForm();
</script>

<template>
  <h1>{{ say(T.heading) }}</h1>
  <p v-if="needsSafari" class="note warn"><AppIcon :icon="TriangleAlert" />{{ say(T.useSafari) }}</p>
  <p v-if="phone.problem" class="note warn"
    ><AppIcon :icon="WifiOff" />{{ phone.problem.code === 'offline' ? say(T.noSignal) : phone.problem.message }}</p
  >
  <p v-if="phone.taps.some(({ account }) => account !== phone.snapshot?.account)" class="note warn"
    ><AppIcon :icon="TriangleAlert" />{{ say(T.others) }}</p
  >
  <p
    v-if="rounds.every(({ doors }) => doors.length === 0) && lists.every(({ households }) => households.length === 0)"
    class="card"
    >{{
      say(T.none)
    }}</p
  >
  <section v-for="{ poll, title, extent, doors } in rounds.filter((round) => round.doors.length > 0)" :key="poll">
    <p class="hint" lang="zh-CN">{{ title }}</p>
    <p v-if="extent" class="hint">{{ say(T.extent) }}{{ say(extentSaid(extent)) }}</p>
    <button v-if="scans" type="button" class="button main" @click="goTo({ poll, scans: true })"
      ><AppIcon :icon="ScanLine" />{{ say(T.scan) }}</button
    >
    <CareList :heading="T.promised" :poll="poll" :doors="doors.filter((door) => findDue(door) !== '')" />
    <div class="card list">
      <button
        v-for="stair in groupByStair(doors)"
        :key="stair[0].number"
        type="button"
        class="go"
        @click="goTo({ poll, stair: stair[0].number })"
      >
        <AppIcon :icon="Building2" />
        <span class="grow"
          ><b>{{ say(nameStair(stair[0])) }}</b>{{ ' '
          }}<span class="small" :class="countWaiting(stair) > 0 ? 'soft' : 'is-good'">{{
            say(toDeliver(countWaiting(stair)))
          }}</span></span
        >
        <AppIcon :icon="ChevronRight" />
      </button>
    </div>
    <CareList :heading="T.care" :poll="poll" :doors="doors.filter((door) => needsFollowUp(door) && !findDue(door))" />
  </section>
  <section v-for="{ list, households } in lists.filter((round) => round.households.length > 0)" :key="list.id">
    <h2 lang="zh-CN">{{ list.title }}</h2>
    <p class="hint">{{ say(PURPOSES[list.purpose]) }} · {{ say(describeState(list)) }}</p>
    <p class="hint">{{ say(T.sendLinesSoon) }}</p>
    <div class="card list">
      <button
        v-for="stair in groupByStair(households)"
        :key="stair[0].voter"
        type="button"
        class="go"
        @click="goTo({ list: list.id, stair: stair[0].voter })"
      >
        <AppIcon :icon="Building2" />
        <span class="grow"
          ><b>{{ say(nameStair(stair[0])) }}</b>{{ ' '
          }}<span class="small" :class="countUnanswered(stair) > 0 ? 'soft' : 'is-good'">{{
            say(toAsk(countUnanswered(stair)))
          }}</span></span
        >
        <AppIcon :icon="ChevronRight" />
      </button>
    </div>
  </section>
  <p class="hint"
    >{{ say(opensOffline ? T.ready : T.keepOpen) }} {{ say(hasPersistentStorage ? T.stored : T.mayBeCleared) }}</p
  >
  <FormProblem :problem="problem" />
  <div class="card list">
    <button type="button" class="go" :disabled="phone.sending" @click="refresh"
      ><AppIcon :icon="RefreshCw" /><span>{{ say(T.refresh) }}</span></button
    >
    <button type="button" class="go" @click="send(() => signOut(forgetSnapshot))">
      <AppIcon :icon="LogOut" /><span><span lang="zh-CN">{{ phone.snapshot?.name }}</span> · {{ say(T.signOut) }}</span>
    </button>
  </div>
</template>
