<script setup lang="ts">
/** Lists the homes that were promised a visit, followed by all stairwells. */
import { Building2, LogOut, RefreshCw, ScanLine, TriangleAlert, WifiOff } from 'lucide';
import { ref } from 'vue';
import { extentSaid } from '../base/extent.ts';
import { moment, short } from '../base/figures.ts';
import { useForm } from '../base/form.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import FormProblem from '../base/parts/FormProblem.vue';
import GoRow from '../base/parts/GoRow.vue';
import { PURPOSES } from '../base/purposes.ts';
import { nameStair } from '../desk/words.ts';
import { describeState } from '../community/lists/headline.ts';
import { t } from '../i18n/index.ts';
import { countUnanswered } from './households.ts';
import { hasPersistentStorage, needsSafari, opensOffline } from './offline.ts';
import { isSignedOut, leave, pendingEntries, phone, refresh, rejectedEntries } from './phone.ts';
import { goTo } from './place.ts';
import PromisedList from './PromisedList.vue';
import { findTodo } from './rounds.ts';
import { groupByStair } from './stairs.ts';
import type { ListRound, Round } from './storage.ts';
import { listFrom, nameScanner, TEXTS, toAsk } from './words.ts';

defineProps<{
  rounds: readonly Round[];
  lists: readonly ListRound[];
  /** Whether each poll shows its own scan button. */
  scans: boolean;
}>();
const listStairs = (round: Round) =>
  groupByStair(round.doors).map((stair) => ({ first: stair[0], ...findTodo(round, stair) }));

const { problem, send } = useForm();
const countUnsent = (): number => pendingEntries.value.length + rejectedEntries.value.length;
const isWarned = ref(false);

function signOut(): void {
  isWarned.value = countUnsent() > 0;
  if (!isWarned.value) void send(leave);
}
</script>

<template>
  <h1>{{ t(TEXTS.heading) }}</h1>
  <p v-if="needsSafari" class="note warn">
    <AppIcon :icon="TriangleAlert" />{{ t(TEXTS.useSafari) }}
  </p>
  <p v-if="phone.problem || isSignedOut" class="note warn">
    <AppIcon :icon="WifiOff" />
    <span>
      {{ phone.problem?.code === 'offline' ? t(TEXTS.noSignal) : phone.problem?.message }}
      {{ t(phone.snapshot?.loadedAt ? listFrom(short(moment(phone.snapshot.loadedAt))) : TEXTS.oldList) }}
    </span>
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
  <section v-for="round in rounds.filter(({ doors }) => doors.length > 0)" :key="round.poll">
    <p class="hint" lang="zh-CN">{{ round.title }}</p>
    <p v-if="round.extent" class="hint">
      {{ t(TEXTS.scope) }}{{ t(extentSaid(round.extent)) }}
    </p>
    <button
      v-if="scans && !round.isPaperOnly"
      type="button"
      class="button main"
      @click="goTo({ poll: round.poll, step: 'scan' })"
    >
      <AppIcon :icon="ScanLine" />{{ t(nameScanner(round)) }}
    </button>
    <PromisedList :round="round" />
    <div class="card list">
      <GoRow
        v-for="{ first, text, homes } in listStairs(round)"
        :key="first.number"
        :icon="Building2"
        @click="goTo({ poll: round.poll, stair: first.number })"
      >
        <span class="grow">
          <b>{{ t(nameStair(first)) }}</b>
          {{ ' ' }}
          <span class="small" :class="homes.length === 0 ? 'is-good' : 'soft'">
            {{ t(text) }}
          </span>
        </span>
      </GoRow>
    </div>
  </section>
  <section v-for="{ list, households } in lists.filter((round) => round.households.length > 0)" :key="list.id">
    <h2 lang="zh-CN">{{ list.title }}</h2>
    <p class="hint">{{ t(PURPOSES[list.purpose]) }} · {{ t(describeState(list)) }}</p>
    <p class="hint">{{ t(TEXTS.sendLinesSoon) }}</p>
    <div class="card list">
      <GoRow
        v-for="stair in groupByStair(households)"
        :key="stair[0].voter"
        :icon="Building2"
        @click="goTo({ list: list.id, stair: stair[0].voter })"
      >
        <span class="grow">
          <b>{{ t(nameStair(stair[0])) }}</b>
          {{ ' ' }}
          <span class="small" :class="countUnanswered(stair) > 0 ? 'soft' : 'is-good'">
            {{ t(toAsk(countUnanswered(stair))) }}
          </span>
        </span>
      </GoRow>
    </div>
  </section>
  <p class="hint">
    {{ t(opensOffline ? TEXTS.ready : TEXTS.keepOpen) }}
    {{ t(hasPersistentStorage ? TEXTS.stored : TEXTS.mayBeCleared) }}
  </p>
  <FormProblem :problem="problem" />
  <div v-if="isWarned && countUnsent() > 0" class="panel warn" role="alert">
    <p>{{ t(TEXTS.unsentStay) }}</p>
    <button type="button" class="button danger" @click="send(leave)">{{ t(TEXTS.signOutAnyway) }}</button>
  </div>
  <div class="card list">
    <button type="button" class="go" :disabled="phone.sending" @click="refresh">
      <AppIcon :icon="RefreshCw" />
      <span>{{ t(TEXTS.refresh) }}</span>
    </button>
    <button type="button" class="go" @click="signOut">
      <AppIcon :icon="LogOut" />
      <span><span lang="zh-CN">{{ phone.snapshot?.name }}</span> · {{ t(TEXTS.signOut) }}</span>
    </button>
  </div>
</template>
