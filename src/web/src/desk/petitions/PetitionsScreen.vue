<script setup lang="ts">
/** Lists submitted petitions. Supervisors also see those that have not been submitted. */
import { PenLine } from 'lucide';
import { computed } from 'vue';
import { useRouter } from 'vue-router';
import { ask } from '../../base/asked.ts';
import { day } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import PetitionProgress from '../../base/parts/PetitionProgress.vue';
import TakenDownNote from '../../base/parts/TakenDownNote.vue';
import { STATES, TITLES, type Petition } from '../../base/petition.ts';
import { api, read } from '../client.ts';
import { startPollWithText } from '../issues/follow-up.ts';
import { linkTo } from '../link.ts';
import TakeDownButton from '../take-downs/TakeDownButton.vue';
import VerdictCard from '../term/VerdictCard.vue';
import { isInGroup, tasksOf, usePlace, type Task } from '../work.ts';
import './petitions.css';
import SignatureTable from './SignatureTable.vue';
import { citePetition, POLL_TITLE, T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const context = usePlace();
const petitionsQuery = ask(() =>
  read(api.GET('/api/v1/communities/{community}/petitions', { params: { path: { community } } })),
);
const router = useRouter();
const handedInCount = computed(
  () => petitionsQuery.value?.items.filter((petition) => petition.handed_in_at).length ?? 0,
);

/** Returns the id of the active poll that was started in response to a petition. */
const findPoll = ({ id }: Petition): string | undefined =>
  tasksOf(context.community.value)?.polls.find(({ petition }) => petition === id)?.id;

/** Finds the tasks that remind the committee to start a poll, which is due weeks before the petition's deadline. */
const findTasks = ({ id }: Petition): Task[] =>
  tasksOf(context.community.value)?.tasks.filter(
    ({ kind, subject }) => kind === 'begin_for_petition' && subject === id,
  ) ?? [];

function callAssembly(petition: Petition): void {
  startPollWithText(POLL_TITLE, citePetition(petition), petition);
  void router.push(linkTo('polls/new', community));
}
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <AskedPart v-slot="{ value: { items, may_read_names } }" :asked="petitionsQuery">
    <VerdictCard
      :icon="PenLine"
      :heading="say(may_read_names ? T.countAll(items.length, handedInCount) : T.countHandedIn(handedInCount))"
      :note="say(may_read_names ? T.forSupervisor : T.forCommittee)"
    />
    <section v-for="(petition, index) in items" :key="petition.id" class="card petition">
      <header>
        <h2
          >{{ say(TITLES[petition.kind]) }}
          <span class="tag" :class="{ warn: petition.handed_in_at }">{{ say(STATES[petition.state]) }}</span></h2
        >
        <p class="grow">
          {{ say(day(petition.opened_at)) }} {{ say(T.openedOn)
          }}<template v-if="petition.handed_in_at">
            · {{ say(day(petition.handed_in_at)) }} {{ say(T.handedIn) }}</template
          >
        </p>
        <RouterLink
          v-if="findPoll(petition)"
          class="button"
          :to="linkTo(may_read_names ? 'items' : '', community, findPoll(petition))"
          >{{
            say(may_read_names ? T.toQuestions : T.toPoll)
          }}</RouterLink
        >
        <template v-else-if="!may_read_names && isInGroup(context.community.value)">
          <RouterLink
            v-if="petition.cancelled_poll"
            class="button"
            :class="{ main: index === 0 }"
            :to="linkTo('', community, petition.cancelled_poll)"
            >{{
              say(T.toCancelled)
            }}</RouterLink
          >
          <button
            v-else-if="petition.kind === 'meeting'"
            type="button"
            class="button"
            :class="{ main: index === 0 }"
            @click="callAssembly(petition)"
            >{{
              say(T.callAssembly)
            }}</button
          >
          <RouterLink
            v-else-if="petition.kind === 'recall'"
            class="button"
            :class="{ main: index === 0 }"
            :to="linkTo('term', community)"
            >{{
              say(T.toRecall)
            }}</RouterLink
          >
          <RouterLink v-else class="button" :to="linkTo('polls/new', community)">{{ say(T.newPoll) }}</RouterLink>
        </template>
      </header>
      <p v-for="task in findTasks(petition)" :key="task.key" class="panel warn"
        ><b>{{ say(task.hint) }}</b
        ><template v-for="detail in task.details" :key="detail.en"><br />{{ say(detail) }}</template></p
      >
      <p v-if="petition.text" class="panel demand" lang="zh-CN">{{ petition.text }}</p>
      <TakenDownNote :mark="petition.taken_down" />
      <TakeDownButton
        v-if="petition.text"
        :id="petition.id"
        subject="petition"
        :name="petition.text"
        :mark="petition.taken_down"
        @done="petitionsQuery.again()"
      />
      <div class="progress"
        ><PetitionProgress :petition="petition" /><p
          v-if="petition.area_is_rounded && !petition.area_is_withheld"
          class="soft small"
          >{{
            say(T.areaRounded)
          }}</p
        ></div
      >
      <p v-if="may_read_names && petition.handed_in_at"
        ><b>{{ say(petition.kind === 'first_meeting' ? T.superviseGroup : T.superviseMeeting) }}</b></p
      >
      <SignatureTable v-if="may_read_names" :community="community" :petition="petition.id" />
    </section>
  </AskedPart>
</template>
