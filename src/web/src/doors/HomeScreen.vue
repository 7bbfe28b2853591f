<script setup lang="ts">
/** Lists the flats that need another visit, followed by all stairwells. */
import { Building2, ChevronRight, LogOut, RefreshCw, ScanLine, TriangleAlert, WifiOff } from 'lucide';
import { extentSaid } from '../base/extent.ts';
import { useForm } from '../base/form.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import FormProblem from '../base/parts/FormProblem.vue';
import { signOut } from '../desk/session.ts';
import { nameStair } from '../desk/words.ts';
import { describeState, PURPOSES } from '../community/lists/headline.ts';
import { t } from '../i18n/index.ts';
import CareList from './CareList.vue';
import { findDue, groupByStair, needsFollowUp, type Door } from './doors.ts';
import { countUnanswered } from './households.ts';
import { hasPersistentStorage, needsSafari, opensOffline } from './offline.ts';
import { phone, refresh } from './phone.ts';
import { goTo } from './place.ts';
import { forgetSnapshot, type ListRound, type Round } from './storage.ts';
import { TEXTS, toAsk, toDeliver } from './words.ts';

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
  <h1>{{ t(TEXTS.heading) }}</h1>
  <p v-if="needsSafari" class="note warn">
    <AppIcon :icon="TriangleAlert" />{{ t(TEXTS.useSafari) }}
  </p>
  <p v-if="phone.problem" class="note warn">
    <AppIcon :icon="WifiOff" />{{ phone.problem.code === 'offline' ? t(TEXTS.noSignal) : phone.problem.message }}
  </p>
  <p v-if="phone.taps.some(({ account }) => account !== phone.snapshot?.account)" class="note warn">
    <AppIcon :icon="TriangleAlert" />{{ t(TEXTS.others) }}
  </p>
  <p
    v-if="rounds.every(({ doors }) => doors.length === 0) && lists.every(({ households }) => households.length === 0)"
    class="card"
  >
    {{ t(TEXTS.none) }}
  </p>
  <section v-for="{ poll, title, extent, doors } in rounds.filter((round) => round.doors.length > 0)" :key="poll">
    <p class="hint" lang="zh-CN">{{ title }}</p>
    <p v-if="extent" class="hint">
      {{ t(TEXTS.scope) }}{{ t(extentSaid(extent)) }}
    </p>
    <button v-if="scans" type="button" class="button main" @click="goTo({ poll, scans: true })">
      <AppIcon :icon="ScanLine" />{{ t(TEXTS.scan) }}
    </button>
    <CareList :heading="TEXTS.promised" :poll="poll" :doors="doors.filter((door) => findDue(door) !== '')" />
    <div class="card list">
      <button
        v-for="stair in groupByStair(doors)"
        :key="stair[0].number"
        type="button"
        class="go"
        @click="goTo({ poll, stair: stair[0].number })"
      >
        <AppIcon :icon="Building2" />
        <span class="grow">
          <b>{{ t(nameStair(stair[0])) }}</b>
          {{ ' ' }}
          <span class="small" :class="countWaiting(stair) > 0 ? 'soft' : 'is-good'">
            {{ t(toDeliver(countWaiting(stair))) }}
          </span>
        </span>
        <AppIcon :icon="ChevronRight" />
      </button>
    </div>
    <CareList
      :heading="TEXTS.care"
      :poll="poll"
      :doors="doors.filter((door) => needsFollowUp(door) && !findDue(door))"
    />
  </section>
  <section v-for="{ list, households } in lists.filter((round) => round.households.length > 0)" :key="list.id">
    <h2 lang="zh-CN">{{ list.title }}</h2>
    <p class="hint">{{ t(PURPOSES[list.purpose]) }} · {{ t(describeState(list)) }}</p>
    <p class="hint">{{ t(TEXTS.sendLinesSoon) }}</p>
    <div class="card list">
      <button
        v-for="stair in groupByStair(households)"
        :key="stair[0].voter"
        type="button"
        class="go"
        @click="goTo({ list: list.id, stair: stair[0].voter })"
      >
        <AppIcon :icon="Building2" />
        <span class="grow">
          <b>{{ t(nameStair(stair[0])) }}</b>
          {{ ' ' }}
          <span class="small" :class="countUnanswered(stair) > 0 ? 'soft' : 'is-good'">
            {{ t(toAsk(countUnanswered(stair))) }}
          </span>
        </span>
        <AppIcon :icon="ChevronRight" />
      </button>
    </div>
  </section>
  <p class="hint">
    {{ t(opensOffline ? TEXTS.ready : TEXTS.keepOpen) }}
    {{ t(hasPersistentStorage ? TEXTS.stored : TEXTS.mayBeCleared) }}
  </p>
  <FormProblem :problem="problem" />
  <div class="card list">
    <button type="button" class="go" :disabled="phone.sending" @click="refresh">
      <AppIcon :icon="RefreshCw" />
      <span>{{ t(TEXTS.refresh) }}</span>
    </button>
    <button type="button" class="go" @click="send(() => signOut(forgetSnapshot))">
      <AppIcon :icon="LogOut" />
      <span><span lang="zh-CN">{{ phone.snapshot?.name }}</span> · {{ t(TEXTS.signOut) }}</span>
    </button>
  </div>
</template>
