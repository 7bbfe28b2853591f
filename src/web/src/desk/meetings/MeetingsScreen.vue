<script setup lang="ts">
/** The committee's meetings (会议), and each member's absences. */
import { computed } from 'vue';
import { ask, type Page, type Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { dayNamed } from '../calendar.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import PageActions from '../parts/PageActions.vue';
import { citeLaw } from '../today/duties.ts';
import { isInGroup, usePlace } from '../work.ts';
import { readAttendance } from './requests.ts';
import { STATES, T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const place = usePlace();
const attendanceQuery = ask(() => readAttendance(community));
const membersWithMeetings = computed(() => attendanceQuery.value?.members.filter(({ meetings }) => meetings > 0) ?? []);
const loadPage = (cursor: string | undefined): Promise<Page<Schema<'MeetingSummary'>>> =>
  read(api.GET('/api/v1/communities/{community}/meetings', { params: { path: { community }, query: cursor ? { cursor } : {} } }));
</script>

<template>
  <h1 class="unseen">{{ say(T.meetings) }}</h1>
  <AskedPart v-slot="{ value: { term_has_ended: hasEnded, law } }" :asked="attendanceQuery">
    <p v-if="hasEnded !== false" class="panel"
      >{{ say(hasEnded ? T.termEnded : T.noTerm) }} <RouterLink :to="linkTo('term', community)">{{ say(T.toTerm) }}</RouterLink></p
    >
    <PageActions v-else-if="isInGroup(place.community.value)">
      <RouterLink class="button main" :to="linkTo('meetings/new', community)">{{ say(T.planMeeting) }}</RouterLink>
    </PageActions>
    <section v-if="hasEnded !== undefined" class="card">
      <h2>{{ say(T.meetings) }}</h2>
      <MoreRows :page="loadPage">
        <template #default="{ rows }">
          <ul class="list">
            <li v-for="{ id, day, time, agenda, state } in rows" :key="id">
              <div class="grow">
                <RouterLink :to="linkTo(`meetings/${id}`, community)">{{ say(dayNamed(day)) }} {{ time }}</RouterLink>
                <p lang="zh-CN">{{ agenda.join(' · ') }}</p>
              </div>
              <span class="tag" :class="{ good: state === 'posted', warn: state === 'held' }">{{ say(STATES[state]) }}</span>
            </li>
          </ul>
        </template>
        <template #none><p class="soft">{{ say(T.noMeetings) }}</p></template>
      </MoreRows>
    </section>
    <section v-if="membersWithMeetings.length > 0" class="card">
      <h2>{{ say(T.attendance) }}</h2>
      <table class="list">
        <thead
          ><tr
            ><th scope="col">{{ say(T.member) }}</th><th scope="col" class="number">{{ say(T.meetingsHeld) }}</th
            ><th scope="col" class="number">{{ say(T.meetingsMissed) }}</th></tr
          ></thead
        >
        <tbody>
          <tr v-for="member in membersWithMeetings" :key="member.id">
            <th scope="row">{{ member.name }} <span v-if="member.reaches_limit" class="tag warn">{{ say(T.missedHalf) }}</span></th>
            <td class="number">{{ member.meetings }}</td>
            <td class="number">{{ member.missed }}</td>
          </tr>
        </tbody>
      </table>
      <p v-if="membersWithMeetings.some((member) => member.reaches_limit)" class="panel warn"
        >{{ say(law.basis === 'A' ? T.missedHalfByDefault : T.missedHalfByLaw) }} {{ say(citeLaw(law)) }}</p
      >
    </section>
  </AskedPart>
</template>
