<script setup lang="ts">
/** Shows a card for each poll, consultation and committee meeting in progress. */
import ShareMeter from '../../base/parts/ShareMeter.vue';
import { PURPOSES } from '../../base/purposes.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { twoThirds } from '../../public/turnout/quorum.ts';
import { linkTo } from '../link.ts';
import { listStaffSides } from '../voting/estimate.ts';
import { listed } from '../words.ts';

const { polls, lists, meetings } = defineProps<{
  heading: Bilingual;
  community: string;
  polls: readonly Schema<'RunningPoll'>[];
  lists: readonly Schema<'RunningList'>[];
  meetings: readonly Schema<'RunningMeeting'>[];
}>();
const summarize = () =>
  listed([
    ...(polls.length > 0 ? [bilingual(`${polls.length} 次表决`, `polls: ${polls.length}`)] : []),
    ...(lists.length > 0 ? [bilingual(`${lists.length} 项征集`, `consultations: ${lists.length}`)] : []),
    ...(meetings.length > 0 ? [bilingual(`${meetings.length} 次业委会会议`, `meetings: ${meetings.length}`)] : []),
  ]);
</script>

<template>
  <section class="running">
    <header>
      <h2>{{ t(heading) }}</h2>
      <small>{{ t(summarize()) }}</small>
    </header>
    <div v-if="polls.length > 0" class="grid">
      <RouterLink v-for="poll in polls" :key="poll.id" class="card" :to="linkTo('', community, poll.id)">
        <p class="row">
          <b class="grow" lang="zh-CN">{{ poll.title }}</b>
          <span class="tag" :class="{ good: poll.turnout }">{{ t(poll.tag) }}</span>
        </p>
        <div v-if="poll.turnout" class="bars">
          <template
            v-for="{ name, recorded, part, whole, gap, isEnough } in listStaffSides(poll.turnout)"
            :key="name.en"
          >
            {{ t(name) }}<ShareMeter :part="recorded" :most="part" :whole="whole" :needed="twoThirds(whole)" />
            <b :class="isEnough ? 'is-good' : 'is-warn'">{{ t(gap) }}</b>
          </template>
        </div>
        <template v-else>
          <span class="stages" aria-hidden="true">
            <b v-for="stage in poll.stages" :key="stage" :class="{ done: stage <= poll.stage }" />
          </span>
          <small>{{ t(poll.note) }}</small>
        </template>
      </RouterLink>
    </div>
    <div v-if="lists.length + meetings.length > 0" class="grid">
      <RouterLink v-for="list in lists" :key="list.id" class="card" :to="linkTo(`lists/${list.id}`, community)">
        <p class="row">
          <b class="grow" lang="zh-CN">{{ list.title }}</b>
          <span class="tag">{{ t(PURPOSES[list.kind]) }}</span>
        </p>
        <small>{{ t(list.note) }}</small>
      </RouterLink>
      <RouterLink
        v-for="meeting in meetings"
        :key="meeting.id"
        class="card"
        :to="linkTo(`meetings/${meeting.id}`, community)"
      >
        <p class="row">
          <b class="grow" lang="zh-CN">{{ meeting.title }}</b>
          <span class="tag">{{ t(meeting.tag) }}</span>
        </p>
        <small lang="zh-CN">{{ meeting.note }}</small>
      </RouterLink>
    </div>
  </section>
</template>
