<script setup lang="ts">
/** My Home (我家) shows an owner's polls, tasks, flats, activity and personal details. */
import { ChevronDown } from 'lucide';
import { computed, useTemplateRef } from 'vue';
import { area, day, left, room } from '../../base/figures.ts';
import { describeCheckState } from '../../base/identity/check/state.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { hasSms, serviceNow } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import { listOpenPolls, type Community } from '../community.ts';
import { PAGE_TEXTS } from '../words.ts';
import { listComingPolls, listDone, listWaiting } from './home-things.ts';
import { loadHome, type Home } from './home.ts';
import ThingRow from './ThingRow.vue';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: Community; name: string }>();
const homeQuery = useQuery(loadHome);
const doneCard = useTemplateRef<HTMLElement>('doneCard');

const phone = computed(() => homeQuery.value?.phone?.replace('****', ' **** '));
const openPolls = computed(() => listOpenPolls(community).filter(({ id }) => homeQuery.value?.polls.includes(id)));
const comingPolls = computed(() => (homeQuery.value ? listComingPolls(homeQuery.value, community) : []));
const hasPolls = computed(() => openPolls.value.length + comingPolls.value.length > 0);
const waiting = computed(() => (homeQuery.value ? listWaiting(homeQuery.value) : []));
const done = computed(() => (homeQuery.value ? listDone(homeQuery.value) : []));

function formatUnit({ address, purpose }: Home['units'][number]): string {
  const kind = purpose === 'parking' || purpose === 'storage' ? TEXTS[purpose] : undefined;
  return kind && !room(address).zh.includes(kind.zh) ? `${t(kind)} ${t(room(address))}` : t(room(address));
}

const countDone = (count: number): Bilingual => bilingual(`${count} 件`, `${count} below`);
const formatCoOwners = (names: readonly string[]): Bilingual =>
  bilingual(`共有人：${names.join('、')}`, `Co-owners: ${names.join(', ')}`);
const describeCheck = (witness: string, { zh, en }: Bilingual): Bilingual =>
  bilingual(`${zh}，${witness}核对身份`, `ID checked by ${witness} on ${en}`);
const describeChange = ({ zh, en }: Bilingual): Bilingual =>
  bilingual(
    `${zh}登记或更改。不是您要改的，请找居委会或街道。`,
    `Added or changed on ${en}. If you did not request this, tell the residents’ committee or the subdistrict office.`,
  );
</script>

<template>
  <div class="cover me">
    <div class="row">
      <h1 tabindex="-1" lang="zh-CN">{{ name }}</h1>
      <a class="quiet" :href="linkTo('me', 'leave')">{{ t(TEXTS.leave) }}</a>
    </div>
    <p v-if="hasSms()" class="row">
      <span>{{ phone }}</span>
      <a class="quiet" :href="linkTo('phone')">{{ t(PAGE_TEXTS.changePhone) }}</a>
    </p>
  </div>
  <AskedPart v-slot="{ value: home }" :asked="homeQuery">
    <p v-for="(note, index) in home.ballot_notes" :key="index" class="panel warn">
      <a :href="`/p/${note.poll}`" lang="zh-CN">{{ note.title }}</a>
      <br />{{ t(note) }}
    </p>
    <h2 v-if="hasPolls" class="part">{{ t(TEXTS.polls) }}</h2>
    <div v-if="hasPolls" class="card things">
      <div v-for="poll in openPolls" :key="poll.id">
        <p class="row thing-name">
          <b lang="zh-CN">{{ poll.title }}</b>{{ ' ' }}
          <span v-if="poll.closes" class="soft">{{ t(left(poll.closes, serviceNow())) }}</span>
        </p>
        <p :id="`not-shown-${poll.id}`" class="soft">{{ t(TEXTS.ballotNotShown) }}</p>
        <p :id="`voted-${poll.id}`" class="soft">{{ t(TEXTS.noSecondVote) }}</p>
        <div class="pair">
          <a
            class="button main"
            :href="`/p/${poll.id}#/vote`"
            :aria-describedby="`not-shown-${poll.id} voted-${poll.id}`"
          >
            {{ t(PAGE_TEXTS.vote) }}
          </a>
          <a class="button" :href="`/p/${poll.id}#/check`">{{ t(PAGE_TEXTS.checkBallot) }}</a>
        </div>
      </div>
      <ThingRow v-for="thing in comingPolls" :key="thing.href ?? ''" :thing="thing" />
    </div>

    <!-- Do not say "nothing to do" during a poll, because the owner may not have voted yet. -->
    <template v-if="waiting.length > 0 || !hasPolls">
      <h2 class="part">{{ t(TEXTS.waiting) }}</h2>
      <div class="card things">
        <ThingRow v-for="thing in waiting" :key="thing.href ?? ''" :thing="thing" />
        <div v-if="waiting.length === 0">{{ t(TEXTS.nothingWaits) }}</div>
      </div>
    </template>

    <div class="row part-head">
      <h2 class="part">{{ t(TEXTS.flats) }}</h2>
      <a class="quiet" href="#/register/correct">{{ t(TEXTS.correct) }}</a>
    </div>
    <div class="card things">
      <div v-for="(unit, index) in home.units" :key="index">
        <p class="row thing-name">
          <b>{{ formatUnit(unit) }}</b>{{ ' ' }}
          <span>{{ t(area(unit.area)) }}</span>
        </p>
        <p v-if="unit.co_owners.length > 0" class="soft">{{ t(formatCoOwners(unit.co_owners)) }}</p>
      </div>
    </div>

    <div class="row part-head">
      <h2 class="part">{{ t(TEXTS.done) }}</h2>
      <button
        v-if="done.length > 0"
        type="button"
        class="go to-done"
        @click="doneCard?.previousElementSibling?.scrollIntoView()"
      >
        {{ t(countDone(done.length)) }}<AppIcon :icon="ChevronDown" />
      </button>
    </div>
    <div ref="doneCard" class="card things">
      <ThingRow v-for="(thing, index) in done" :key="index" :thing="thing" />
      <div v-if="done.length === 0">{{ t(TEXTS.nothingDone) }}</div>
    </div>

    <div class="row part-head">
      <h2 class="part">{{ t(TEXTS.data) }}</h2>
      <a v-if="phone" class="quiet" :href="linkTo('me', 'remove-phone')">{{ t(TEXTS.removePhone) }}</a>
    </div>
    <div class="card things">
      <div>
        <p v-if="phone" class="row thing-name">
          <b>{{ t(TEXTS.phone) }}</b>{{ ' ' }}
          <span>{{ phone }}</span>
        </p>
        <p v-else>{{ t(home.checks.length > 0 ? TEXTS.noPhone : TEXTS.lentPhone) }}</p>
        <p v-if="home.phone_changed_at" class="soft">{{ t(describeChange(day(home.phone_changed_at))) }}</p>
      </div>
      <div v-for="check in home.checks" :key="check.id">
        <p><b>{{ t(describeCheck(check.witness, day(check.checked_at))) }}</b></p>
        <p class="soft">{{ t(describeCheckState(check)) }}</p>
      </div>
    </div>
    <p class="small soft">{{ t(TEXTS.notShown) }}</p>
  </AskedPart>
</template>
