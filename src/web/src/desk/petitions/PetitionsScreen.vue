<script setup lang="ts">
/** Lists submitted petitions. Supervisors also see those that have not been submitted. */
import { PenLine } from 'lucide';
import { computed } from 'vue';
import { useRouter } from 'vue-router';
import { day } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import PetitionProgress from '../../base/parts/PetitionProgress.vue';
import TakenDownNote from '../../base/parts/TakenDownNote.vue';
import { STATES, TITLES, type Petition } from '../../base/petition.ts';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { startPollWithText } from '../issues/follow-up.ts';
import { linkTo } from '../link.ts';
import TakeDownButton from '../take-downs/TakeDownButton.vue';
import VerdictCard from '../term/VerdictCard.vue';
import { usePlace, type Task } from '../work.ts';
import './petitions.css';
import SignatureTable from './SignatureTable.vue';
import { citePetition, POLL_TITLE, TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const { taskList, isInGroup } = usePlace();
const petitionsQuery = useQuery(() =>
  api.GET('/api/v1/communities/{community}/petitions', { params: { path: { community } } }),
);
const router = useRouter();
const handedInCount = computed(
  () => petitionsQuery.value?.items.filter((petition) => petition.handed_in_at).length ?? 0,
);

/** Returns the id of the active poll that was started in response to a petition. */
const findPoll = ({ id }: Petition): string | undefined =>
  taskList.value?.polls.find(({ petition }) => petition === id)?.id;

/** Finds the tasks that remind the committee to start a poll, which is due weeks before the petition's deadline. */
const findTasks = ({ id }: Petition): Task[] =>
  taskList.value?.tasks.filter(({ kind, subject }) => kind === 'begin_for_petition' && subject === id) ?? [];

function callAssembly(petition: Petition): void {
  startPollWithText(POLL_TITLE, citePetition(petition), petition);
  void router.push(linkTo('polls/new', community));
}
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <AskedPart v-slot="{ value: { items, may_read_names } }" :asked="petitionsQuery">
    <VerdictCard
      :icon="PenLine"
      :heading="t(may_read_names ? TEXTS.countAll(items.length, handedInCount) : TEXTS.countHandedIn(handedInCount))"
      :note="t(may_read_names ? TEXTS.forSupervisor : TEXTS.forCommittee)"
    />
    <section v-for="(petition, index) in items" :key="petition.id" class="card petition">
      <header>
        <h2>
          {{ t(TITLES[petition.kind]) }}
          <span class="tag" :class="{ warn: petition.handed_in_at }">{{ t(STATES[petition.state]) }}</span>
        </h2>
        <p class="grow">
          {{ t(day(petition.opened_at)) }}
          {{ t(TEXTS.openedOn) }}<template v-if="petition.handed_in_at"> · {{ t(day(petition.handed_in_at)) }} {{ t(TEXTS.handedIn) }}</template>
        </p>
        <RouterLink
          v-if="findPoll(petition)"
          class="button"
          :to="linkTo(may_read_names ? 'items' : '', community, findPoll(petition))"
        >
          {{ t(may_read_names ? TEXTS.toQuestions : TEXTS.toPoll) }}
        </RouterLink>
        <template v-else-if="!may_read_names && isInGroup">
          <RouterLink
            v-if="petition.cancelled_poll"
            class="button"
            :class="{ main: index === 0 }"
            :to="linkTo('', community, petition.cancelled_poll)"
          >
            {{ t(TEXTS.toCancelled) }}
          </RouterLink>
          <button
            v-else-if="petition.kind === 'meeting'"
            type="button"
            class="button"
            :class="{ main: index === 0 }"
            @click="callAssembly(petition)"
          >
            {{ t(TEXTS.callAssembly) }}
          </button>
          <RouterLink
            v-else-if="petition.kind === 'recall'"
            class="button"
            :class="{ main: index === 0 }"
            :to="linkTo('term', community)"
          >
            {{ t(TEXTS.toRecall) }}
          </RouterLink>
          <RouterLink v-else class="button" :to="linkTo('polls/new', community)">{{ t(TEXTS.newPoll) }}</RouterLink>
        </template>
      </header>
      <p v-for="task in findTasks(petition)" :key="task.key" class="panel warn">
        <b>{{ t(task.hint) }}</b>
        <template v-for="detail in task.details" :key="detail.en">
          <br />{{ t(detail) }}
        </template>
      </p>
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
      <div class="progress">
        <PetitionProgress :petition="petition" />
        <p v-if="petition.area_is_rounded && !petition.area_is_withheld" class="soft small">
          {{ t(TEXTS.areaRounded) }}
        </p>
      </div>
      <p v-if="may_read_names && petition.handed_in_at">
        <b>{{ t(petition.kind === 'first_meeting' ? TEXTS.superviseGroup : TEXTS.superviseMeeting) }}</b>
      </p>
      <SignatureTable v-if="may_read_names" :community="community" :petition="petition.id" />
    </section>
  </AskedPart>
</template>
