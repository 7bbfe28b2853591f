<script setup lang="ts">
/** A checklist of the steps between announcing a poll and opening it, with the next step highlighted. */
import { Check } from 'lucide';
import { computed, ref, useTemplateRef, watch } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { serviceNow } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { linkTo } from '../link.ts';
import { useCommunity } from '../parts/place.ts';
import { readAppointedStaff } from '../people/staff.ts';
import { tell } from '../told.ts';
import { hasLapsedIn, loadWork } from '../work.ts';
import OpeningDialog from './OpeningDialog.vue';
import PointsPart from './PointsPart.vue';
import SlipsDialog from './SlipsDialog.vue';
import { countPaperSlips, readPreparation, listPreparationSteps, type StepName } from './steps.ts';
import TrusteesDialog from './TrusteesDialog.vue';
import TrusteesPart from './TrusteesPart.vue';
import VotersDialog from './VotersDialog.vue';
import { COUNT_TEXTS, PAPER_ONLY, PAPER_ONLY_REASONS, STEPS, TEXTS } from './words.ts';
import './opening.css';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const preparation = useQuery(() => readPreparation(community, poll));
const steps = computed(() => (preparation.value ? listPreparationSteps(preparation.value) : []));
const { overview, isChair } = useCommunity();

/** Once voting has begun, the only remaining action is printing slips. */
const isBeforeVoting = computed(() =>
  ['draft', 'roll_published', 'nominating', 'candidates_published', 'announced'].includes(
    preparation.value?.poll.state ?? '',
  ),
);
const hasLapsed = computed(() => hasLapsedIn(overview.value, poll));
const tellers = useQuery(async () =>
  (await readAppointedStaff(community, poll)).filter(({ role }) => role === 'teller'),
);
const needsTellers = computed(() => tellers.value !== undefined && tellers.value.length < 2);

const openDialog = ref<StepName>();

async function reload(): Promise<void> {
  await Promise.all([preparation.again(), loadWork()]);
}

function closeDialog(): void {
  openDialog.value = undefined;
}

async function finishStep(): Promise<void> {
  const step = openDialog.value;
  if (!step) return;

  closeDialog();
  tell(bilingual(`已完成：${STEPS[step].name.zh}`, `Done: ${STEPS[step].name.en}`));
  await reload();
}

const STATUS_LABELS = { done: TEXTS.done, now: TEXTS.next, waits: TEXTS.waits, later: TEXTS.later };
/** Until a trustee has submitted something, assume that the links still need to be sent. */
const needsLinks = computed(() => isChair.value && preparation.value?.trustees?.messages.length === 0);
const next = computed(
  () =>
    steps.value.find(
      ({ name, status }) => status === 'now' || (name === 'keys' && status === 'waits' && needsLinks.value),
    )?.name,
);

const list = useTemplateRef<HTMLOListElement>('list');
// Completed steps can push the next step's button out of view.
watch(list, (element) => element?.querySelector('.current > .main')?.scrollIntoView({ block: 'nearest' }), {
  flush: 'post',
});

function describeStart(opens: string, isDelayed: boolean): Bilingual {
  if (Date.parse(opens) <= serviceNow()) return TEXTS.late;
  return isDelayed ? TEXTS.delayed : TEXTS.before;
}

function describeSlips(stairs: readonly Schema<'SlipsOfStair'>[]): Bilingual {
  const total = stairs.reduce((sum, stair) => sum + countPaperSlips(stair), 0);
  const waiting = stairs.reduce((sum, stair) => sum + stair.waiting, 0);
  return COUNT_TEXTS.slips(total, total - waiting);
}
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <AskedPart v-slot="{ value }" :asked="preparation">
    <p v-if="!isBeforeVoting" class="panel">{{ t(value.poll.paper_only ? PAPER_ONLY.past : TEXTS.past) }}</p>
    <p v-else-if="hasLapsed" class="panel warn">
      {{ t(TEXTS.lapsed) }}
      <RouterLink :to="linkTo('', community, poll)">{{ t(TEXTS.timeline) }}</RouterLink>
    </p>
    <p v-else-if="!value.poll.meeting" class="panel">
      {{ t(value.poll.paper_only ? PAPER_ONLY.notYet : TEXTS.notYet) }}
    </p>
    <template v-else>
      <p v-if="!value.opening">
        {{ t(value.isDelayed ? TEXTS.planned : TEXTS.begins) }}<strong>{{ t(moment(value.poll.meeting.opens)) }}</strong>
        {{ t(describeStart(value.poll.meeting.opens, value.isDelayed)) }}
      </p>
      <p v-else-if="value.blockers.length === 0 && !value.isDelayed" class="panel good">
        {{ '✓' }}
        {{ t(TEXTS.ready) }}
        <strong>{{ t(moment(value.poll.meeting.opens)) }}</strong>
      </p>
      <div v-else class="panel warn">
        <p>{{ t(TEXTS.blocked) }}</p>
        <ul class="lines">
          <li v-for="blocker in value.blockers" :key="blocker.code">{{ t(blocker.words) }}</li>
        </ul>
        <RouterLink :to="linkTo('', community, poll)">{{ t(TEXTS.timeline) }}</RouterLink>
      </div>
    </template>
    <p v-if="isBeforeVoting && !isChair && !hasLapsed" class="soft">{{ t(TEXTS.chairActs) }}</p>

    <ol v-if="!hasLapsed" ref="list" class="card steps">
      <li
        v-for="({ name, status }, index) in steps"
        :key="name"
        :class="[status, { current: name === next }]"
        :aria-current="name === next ? 'step' : undefined"
      >
        <h2>
          <span class="sign" aria-hidden="true">
            <AppIcon v-if="status === 'done'" :icon="Check" />
            <template v-else>{{ index + 1 }}</template>
          </span>{{ t(STEPS[name].name) }}
          <span
            v-if="status !== 'now' || name === next"
            class="tag"
            :class="{ good: status === 'done', lamp: name === next }"
          >
            {{ t(name === 'keys' && status === 'waits' && needsLinks ? TEXTS.needsLinks : STATUS_LABELS[status]) }}
          </span>
        </h2>
        <p v-if="status === 'now' || status === 'waits'">
          {{ t((value.poll.paper_only ? PAPER_ONLY_REASONS[name] : undefined) ?? STEPS[name].why) }}
        </p>

        <template v-if="name === 'voters' && value.voters">
          <p v-if="value.poll.paper_only">{{ t(COUNT_TEXTS.voters(value.voters.voters)) }}</p>
          <p v-else>
            {{ t(COUNT_TEXTS.voters(value.voters.voters)) }} ·
            {{ t(value.voters.made_by === 'service' ? TEXTS.byService : TEXTS.byAuthority) }}
          </p>
        </template>
        <PointsPart
          v-else-if="name === 'points' && value.voters && isChair"
          :voters="value.voters"
          :is-locked="!isBeforeVoting || !!value.opening"
          @changed="reload"
        />
        <TrusteesPart
          v-else-if="name === 'keys' && value.trustees"
          :community="community"
          :poll="poll"
          :title="value.poll.title"
          :table="value.trustees"
          :may-manage="isChair && isBeforeVoting && !value.opening"
          :needs-links="needsLinks"
          @changed="reload"
        />
        <template v-else-if="name === 'slips' && value.stairs.length > 0">
          <p v-if="value.voters?.made_by === 'authority'">{{ t(TEXTS.authorityPrints) }}</p>
          <p>{{ t(describeSlips(value.stairs)) }}</p>
        </template>

        <template v-if="isChair">
          <button
            v-if="status === 'now' && name !== 'points' && (isBeforeVoting || name === 'slips')"
            type="button"
            class="button"
            :class="{ main: name === next }"
            @click="openDialog = name"
          >
            {{ t(STEPS[name].act) }}
          </button>
          <button
            v-else-if="name === 'trustees' && isBeforeVoting && !value.opening"
            type="button"
            class="small-button"
            @click="openDialog = name"
          >
            {{ t(TEXTS.anew) }}
          </button>
          <button
            v-else-if="name === 'slips' && status === 'done' && value.voters?.made_by === 'service'"
            type="button"
            class="small-button"
            @click="openDialog = name"
          >
            {{ t(STEPS[name].act) }}
          </button>
        </template>
      </li>
    </ol>
    <p v-if="needsTellers && !hasLapsed && ['announced', 'open'].includes(value.poll.state)" class="panel warn">
      {{ t(TEXTS.fewTellers) }}
      <RouterLink :to="linkTo('staff', community, poll)">{{ t(TEXTS.toTellers) }}</RouterLink>
    </p>

    <TrusteesDialog v-if="openDialog === 'trustees'" :preparation="value" @close="closeDialog" @done="finishStep" />
    <VotersDialog v-else-if="openDialog === 'voters'" :poll="value.poll" @close="closeDialog" @done="finishStep" />
    <OpeningDialog v-else-if="openDialog === 'opening'" :poll="value.poll" @close="closeDialog" @done="finishStep" />
    <SlipsDialog v-else-if="openDialog === 'slips'" @close="closeDialog" />
  </AskedPart>
</template>
