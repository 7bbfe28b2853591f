<script setup lang="ts">
/** My Home (我家) shows an owner's polls, tasks, flats, activity and personal details. */
import { ChevronDown } from 'lucide';
import { computed, useTemplateRef } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { ask } from '../../base/asked.ts';
import { area, day, left, room } from '../../base/figures.ts';
import { describeCheckState } from '../../base/identity/check/state.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { hasSms, serviceNow } from '../../base/service.ts';
import { linkTo } from '../../public/place.ts';
import { listOpenPolls, type Estate } from '../estate.ts';
import { W } from '../words.ts';
import { listComingPolls, listDone, listWaiting } from './home-things.ts';
import { loadHome, type Home } from './home.ts';
import ThingRow from './ThingRow.vue';
import { T } from './words.ts';

const { estate } = defineProps<{ estate: Estate; name: string }>();
const homeQuery = ask(loadHome);
const doneCard = useTemplateRef<HTMLElement>('doneCard');

const phone = computed(() => homeQuery.value?.phone?.replace('****', ' **** '));
const openPolls = computed(() => listOpenPolls(estate).filter(({ id }) => homeQuery.value?.polls.includes(id)));
const comingPolls = computed(() => (homeQuery.value ? listComingPolls(homeQuery.value, estate) : []));
const hasPolls = computed(() => openPolls.value.length + comingPolls.value.length > 0);
const waiting = computed(() => (homeQuery.value ? listWaiting(homeQuery.value) : []));
const done = computed(() => (homeQuery.value ? listDone(homeQuery.value) : []));

function formatUnit({ address, purpose }: Home['units'][number]): string {
  const kind = purpose === 'parking' || purpose === 'storage' ? T[purpose] : undefined;
  return kind && !room(address).zh.includes(kind.zh) ? `${say(kind)} ${say(room(address))}` : say(room(address));
}

const countDone = (count: number): Said => said(`${count} 件`, `${count} below`);
const formatCoOwners = (names: readonly string[]): Said =>
  said(`共有人：${names.join('、')}`, `Co-owners: ${names.join(', ')}`);
const describeCheck = (witness: string, { zh, en }: Said): Said =>
  said(`${zh}，${witness}当面核验`, `ID checked by ${witness} on ${en}`);
const describeChange = ({ zh, en }: Said): Said =>
  said(
    `${zh}登记或更改。不是您要改的，请找居委会或街道。`,
    `Added or changed on ${en}. If you did not request this, tell the residents’ committee or the subdistrict office.`,
  );
</script>

<template>
  <div class="cover me">
    <div class="row">
      <h1 tabindex="-1" lang="zh-CN">{{ name }}</h1>
      <a class="quiet" :href="linkTo('me', 'leave')">{{ say(T.leave) }}</a>
    </div>
    <p v-if="hasSms()" class="row">
      <span>{{ phone }}</span>
      <a class="quiet" :href="linkTo('phone')">{{ say(W.changePhone) }}</a>
    </p>
  </div>
  <AskedPart v-slot="{ value: home }" :asked="homeQuery">
    <p v-for="(note, index) in home.ballot_notes" :key="index" class="panel warn">
      <a :href="`/p/${note.poll}`" lang="zh-CN">{{ note.title }}</a><br />{{ say(note) }}
    </p>
    <h2 v-if="hasPolls" class="part">{{ say(T.polls) }}</h2>
    <div v-if="hasPolls" class="card things">
      <div v-for="poll in openPolls" :key="poll.id">
        <p class="row thing-name">
          <b lang="zh-CN">{{ poll.title }}</b>{{ ' ' }}
          <span v-if="poll.closes" class="soft">{{ say(left(poll.closes, serviceNow())) }}</span>
        </p>
        <p :id="`not-shown-${poll.id}`" class="soft">{{ say(T.ballotNotShown) }}</p>
        <p :id="`voted-${poll.id}`" class="soft">{{ say(T.noSecondVote) }}</p>
        <div class="pair">
          <a
            class="button main"
            :href="`/p/${poll.id}#/vote`"
            :aria-describedby="`not-shown-${poll.id} voted-${poll.id}`"
            >{{
              say(W.vote)
            }}</a
          >
          <a class="button" :href="`/p/${poll.id}#/check`">{{ say(W.checkBallot) }}</a>
        </div>
      </div>
      <ThingRow v-for="thing in comingPolls" :key="thing.href ?? ''" :thing="thing" />
    </div>

    <!-- Do not say "nothing to do" during a poll, because the owner may not have voted yet. -->
    <template v-if="waiting.length > 0 || !hasPolls">
      <h2 class="part">{{ say(T.waiting) }}</h2>
      <div class="card things">
        <ThingRow v-for="thing in waiting" :key="thing.href ?? ''" :thing="thing" />
        <div v-if="waiting.length === 0">{{ say(T.nothingWaits) }}</div>
      </div>
    </template>

    <div class="row part-head">
      <h2 class="part">{{ say(T.flats) }}</h2>
      <a class="quiet" href="#/register/correct">{{ say(T.correct) }}</a>
    </div>
    <div class="card things">
      <div v-for="(unit, index) in home.units" :key="index">
        <p class="row thing-name">
          <b>{{ formatUnit(unit) }}</b>{{ ' ' }}
          <span>{{ say(area(unit.area)) }}</span>
        </p>
        <p v-if="unit.co_owners.length > 0" class="soft">{{ say(formatCoOwners(unit.co_owners)) }}</p>
      </div>
    </div>

    <div class="row part-head">
      <h2 class="part">{{ say(T.done) }}</h2>
      <button
        v-if="done.length > 0"
        type="button"
        class="go to-done"
        @click="doneCard?.previousElementSibling?.scrollIntoView()"
      >
        {{ say(countDone(done.length)) }}<AppIcon :icon="ChevronDown" />
      </button>
    </div>
    <div ref="doneCard" class="card things">
      <ThingRow v-for="(thing, index) in done" :key="index" :thing="thing" />
      <div v-if="done.length === 0">{{ say(T.nothingDone) }}</div>
    </div>

    <div class="row part-head">
      <h2 class="part">{{ say(T.data) }}</h2>
      <a v-if="phone" class="quiet" :href="linkTo('me', 'remove-phone')">{{ say(T.removePhone) }}</a>
    </div>
    <div class="card things">
      <div>
        <p v-if="phone" class="row thing-name">
          <b>{{ say(T.phone) }}</b>{{ ' ' }}
          <span>{{ phone }}</span>
        </p>
        <p v-else>{{ say(home.checks.length > 0 ? T.noPhone : T.lentPhone) }}</p>
        <p v-if="home.phone_changed_at" class="soft">{{ say(describeChange(day(home.phone_changed_at))) }}</p>
      </div>
      <div v-for="check in home.checks" :key="check.id">
        <p><b>{{ say(describeCheck(check.witness, day(check.checked_at))) }}</b></p>
        <p class="soft">{{ say(describeCheckState(check)) }}</p>
      </div>
    </div>
    <p class="small soft">{{ say(T.notShown) }}</p>
  </AskedPart>
</template>
