<script setup lang="ts">
/** 投票准备: the steps between the announcement and the voting as a list, with one next button. */
import { Check } from 'lucide';
import { computed, ref, useTemplateRef, watch } from 'vue';
import { useRouter } from 'vue-router';
import { said } from '../../audit/said.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { serviceNow } from '../../base/service.ts';
import { moment } from '../calendar.ts';
import { linkTo } from '../link.ts';
import { readServing } from '../people/staff.ts';
import { tell } from '../told.ts';
import { COLON } from '../words.ts';
import { hasLapsedIn, loadWork, rolesIn, usePlace } from '../work.ts';
import { keepLinks } from './links.ts';
import OpeningDialog from './OpeningDialog.vue';
import PointsPart from './PointsPart.vue';
import { onPaper, readPreparation, stepsOf, type StepName } from './steps.ts';
import TrusteesDialog from './TrusteesDialog.vue';
import TrusteesPart from './TrusteesPart.vue';
import VotersDialog from './VotersDialog.vue';
import { N, PAPER_ONLY, PAPER_ONLY_REASONS, STEPS, T } from './words.ts';
import './opening.css';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const router = useRouter();
const asked = ask(() => readPreparation(community, poll));
const steps = computed(() => (asked.value ? stepsOf(asked.value) : []));
const place = usePlace();
const leads = computed(() => rolesIn(place.community.value).includes('chair'));
/** Before the voting everything can still be done; afterwards only slips are printed. */
const before = computed(() =>
  ['draft', 'roll_published', 'nominating', 'candidates_published', 'announced'].includes(
    asked.value?.poll.state ?? '',
  ),
);
const hasLapsed = computed(() => hasLapsedIn(place.community.value, poll));
const tellers = ask(async () => (await readServing(community, poll)).filter(({ role }) => role === 'teller'));
const lacksTellers = computed(() => tellers.value !== undefined && tellers.value.length < 2);

const open = ref<StepName>();
function act(step: StepName): void {
  if (step === 'slips') void router.push(linkTo('opening/slips', community, poll));
  else open.value = step;
}
async function again(): Promise<void> {
  await Promise.all([asked.again(), loadWork()]);
}
async function done(step: StepName): Promise<void> {
  open.value = undefined;
  tell(said(`已完成：${STEPS[step].name.zh}`, `Done: ${STEPS[step].name.en}`));
  await again();
}
function named(links: readonly Schema<'TrusteeLink'>[]): void {
  keepLinks(poll, links);
  void done('trustees');
}

const STANDINGS = { done: T.done, now: T.next, waits: T.waits, later: T.later };
/** Until a trustee has handed in something, the links may not have been sent. */
const needsLinks = computed(() => leads.value && asked.value?.trustees?.messages.length === 0);
const next = computed(
  () =>
    steps.value.find(
      ({ name, standing }) => standing === 'now' || (name === 'keys' && standing === 'waits' && needsLinks.value),
    )?.name,
);
const list = useTemplateRef<HTMLOListElement>('list');
// The steps that are done can push the next one's button out of the window.
watch(list, (shown) => shown?.querySelector('.current > .main')?.scrollIntoView({ block: 'nearest' }), {
  flush: 'post',
});
const sum = (stairs: readonly Schema<'SlipsOfStair'>[], of: (stair: Schema<'SlipsOfStair'>) => number): number =>
  stairs.reduce((all, stair) => all + of(stair), 0);
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <AskedPart v-slot="{ value }" :asked="asked">
    <p v-if="!before" class="panel">{{ say(value.poll.paper_only ? PAPER_ONLY.past : T.past) }}</p>
    <p v-else-if="hasLapsed" class="panel warn"
      >{{ say(T.lapsed) }} <RouterLink :to="linkTo('', community, poll)">{{ say(T.road) }}</RouterLink></p
    >
    <p v-else-if="!value.poll.meeting" class="panel">{{ say(T.notYet) }}</p>
    <template v-else>
      <p v-if="!value.opening"
        >{{ say(value.isDelayed ? T.planned : T.begins) }}<strong>{{ say(moment(value.poll.meeting.opens)) }}</strong>
        {{
          say(Date.parse(value.poll.meeting.opens) > serviceNow() ? (value.isDelayed ? T.delayed : T.before) : T.late)
        }}</p
      >
      <p v-else-if="value.blockers.length === 0 && !value.isDelayed" class="panel good"
        >✓ {{ say(T.ready) }} <strong>{{ say(moment(value.poll.meeting.opens)) }}</strong></p
      >
      <div v-else class="panel warn">
        <p>{{ say(T.blocked) }}</p>
        <ul class="lines"
          ><li v-for="own in value.blockers" :key="own.code">{{ say(own.words) }}</li></ul
        >
        <RouterLink :to="linkTo('', community, poll)">{{ say(T.road) }}</RouterLink>
      </div>
    </template>
    <p v-if="before && !leads && !hasLapsed" class="soft">{{ say(T.chairActs) }}</p>

    <ol v-if="!hasLapsed" ref="list" class="card steps">
      <li
        v-for="({ name, standing }, index) in steps"
        :key="name"
        :class="[standing, { current: name === next }]"
        :aria-current="name === next ? 'step' : undefined"
      >
        <h2>
          <span class="sign" aria-hidden="true"
            ><AppIcon v-if="standing === 'done'" :icon="Check" /><template v-else>{{ index + 1 }}</template></span
          >{{ say(STEPS[name].name) }}
          <span
            v-if="standing !== 'now' || name === next"
            class="tag"
            :class="{ good: standing === 'done', lamp: name === next }"
            >{{
              say(name === 'keys' && standing === 'waits' && needsLinks ? T.needsLinks : STANDINGS[standing])
            }}</span
          >
        </h2>
        <p v-if="standing === 'now' || standing === 'waits'">{{
          say((value.poll.paper_only ? PAPER_ONLY_REASONS[name] : undefined) ?? STEPS[name].why)
        }}</p>

        <template v-if="name === 'voters' && value.voters">
          <p v-if="value.poll.paper_only">{{ say(N.voters(value.voters.voters)) }}</p>
          <p v-else
            >{{ say(N.voters(value.voters.voters)) }} ·
            {{ say(value.voters.made_by === 'service' ? T.byService : T.byAuthority)
            }}<template v-if="value.voters.because"
              >{{ say(COLON) }}<span lang="zh-CN">{{ value.voters.because }}</span></template
            ></p
          >
        </template>
        <PointsPart
          v-else-if="name === 'points' && value.voters && leads"
          :community="community"
          :poll="poll"
          :voters="value.voters"
          :fixed="!before || !!value.opening"
          @changed="again"
        />
        <TrusteesPart
          v-else-if="name === 'keys' && value.trustees"
          :community="community"
          :poll="poll"
          :title="value.poll.title"
          :table="value.trustees"
          :leads="leads && before && !value.opening"
          :needs-links="needsLinks"
          @changed="again"
        />
        <template v-else-if="name === 'slips' && value.stairs.length > 0">
          <p v-if="value.voters?.made_by === 'authority'">{{ say(T.authorityPrints) }}</p>
          <p>{{
            say(
              N.slips(
                sum(value.stairs, onPaper),
                sum(value.stairs, (stair) => onPaper(stair) - stair.waiting),
              ),
            )
          }}</p>
        </template>

        <template v-if="leads">
          <button
            v-if="standing === 'now' && name !== 'points' && (before || name === 'slips')"
            type="button"
            class="button"
            :class="{ main: name === next }"
            @click="act(name)"
            >{{
              say(STEPS[name].act)
            }}</button
          >
          <button
            v-else-if="name === 'trustees' && before && !value.opening"
            type="button"
            class="small-button"
            @click="act(name)"
            >{{
              say(T.anew)
            }}</button
          >
          <button
            v-else-if="name === 'slips' && standing === 'done' && value.voters?.made_by === 'service'"
            type="button"
            class="small-button"
            @click="act(name)"
            >{{
              say(STEPS[name].act)
            }}</button
          >
        </template>
      </li>
    </ol>
    <p v-if="lacksTellers && !hasLapsed && ['announced', 'open'].includes(value.poll.state)" class="panel warn"
      >{{ say(T.fewTellers) }} <RouterLink :to="linkTo('staff', community, poll)">{{ say(T.toTellers) }}</RouterLink></p
    >

    <TrusteesDialog
      v-if="open === 'trustees'"
      :community="community"
      :poll="poll"
      :began-from="value.poll.began_from"
      :present="value.trustees?.trustees.map(({ name }) => name) ?? []"
      :began="(value.trustees?.messages.length ?? 0) > 0"
      @close="open = undefined"
      @done="named"
    />
    <VotersDialog
      v-else-if="open === 'voters'"
      :is-paper-only="value.poll.paper_only === true"
      :community="community"
      :poll="poll"
      @close="open = undefined"
      @done="done('voters')"
    />
    <OpeningDialog
      v-else-if="open === 'opening'"
      :community="community"
      :poll="value.poll"
      @close="open = undefined"
      @done="done('opening')"
    />
  </AskedPart>
</template>
