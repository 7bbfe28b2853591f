<script setup lang="ts">
/** 进度: where the poll is, the next step with one button, what blocks it, and until when. */
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import { ask } from '../../base/asked.ts';
import { day, deadline, moment } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { serviceNow } from '../../base/service.ts';
import StruckNote from '../../public/parts/StruckNote.vue';
import { api, read, readVersion } from '../client.ts';
import { linkTo } from '../link.ts';
import { tell } from '../told.ts';
import { loadWork, rolesIn, usePlace } from '../work.ts';
import { said } from '../../audit/said.ts';
import TaskLines from '../today/TaskLines.vue';
import { STEPS, TASKS } from '../today/words.ts';
import { bracketed, labelled } from '../words.ts';
import ClockPart from './ClockPart.vue';
import LossPart from './LossPart.vue';
import ReturnDialog from './ReturnDialog.vue';
import StepDialog from './StepDialog.vue';
import UnderwayPart from './UnderwayPart.vue';
import { REMEDIES } from './remedies.ts';
import { STEP_WORDS, T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const params = { path: { community, poll } };
const asked = ask(async () => {
  const [own, road] = await Promise.all([
    readVersion(api.GET('/api/v1/communities/{community}/polls/{poll}', { params })),
    read(api.GET('/api/v1/communities/{community}/polls/{poll}/road', { params })),
  ]);
  return { ...own, road };
});
const place = usePlace();
const leads = computed(() => rolesIn(place.community.value).includes('chair'));
const next = computed(() => asked.value?.road.next);
const state = computed(() => asked.value?.road.state ?? '');
/** A step that only waits for the end of a period can be taken earlier, with a reason. */
const possible = computed(() => {
  const { action, blockers } = next.value ?? { action: '', blockers: [] };
  if (action !== 'open') return action !== '' && blockers.every((own) => own.can_be_set_aside);
  // The voting begins by itself, unless somebody has to decide about its notice.
  const others = blockers.filter((own) => own.code !== 'too_early');
  return others.length > 0 && others.every((own) => own.can_be_set_aside);
});

/** Whether the step has to wait for a day, not only for people. */
const later = computed(() => next.value?.earliest !== undefined && Date.parse(next.value.earliest) > serviceNow());
/** What waits beside the next step: notices to write and to hang, objections, nominations. */
const tasks = computed(() => place.poll.value?.tasks.filter(({ kind }) => TASKS[kind] !== undefined) ?? []);

const EARLIER = ['draft', 'roll_published', 'nominating'] as const;
const earlier = computed(() => {
  const stops = asked.value?.road.stops.map((stop) => stop.state) ?? [];
  const here = stops.indexOf(state.value);
  const announced = stops.indexOf('announced');
  return here >= announced ? [] : EARLIER.filter((own) => stops.includes(own) && stops.indexOf(own) < here);
});
const cancellable = computed(() => ['draft', 'roll_published', 'nominating', 'candidates_published', 'announced', 'open', 'closed'].includes(state.value));

function remedy(code: string): string | undefined {
  const own = REMEDIES[code];
  return own && linkTo(own.path, community, own.of === 'poll' ? poll : '');
}

/** When the poll goes on by itself: the voting begins, or ends. */
const soon = computed(() => {
  const { opens, closes } = asked.value?.value.meeting ?? {};
  return state.value === 'announced' ? opens : state.value === 'open' ? closes : undefined;
});
const refresh = (): Promise<unknown> => Promise.all([asked.again(), loadWork()]);

const { sending, problem, key, send } = useForm();
const router = useRouter();
/** A new poll with what the cancelled one had. */
const beginAgain = (): Promise<void> =>
  send(async () => {
    const made = await read(api.POST('/api/v1/communities/{community}/polls/{poll}/begin-again', { params: { ...params, header: key('') } }));
    await loadWork();
    await router.push(`/c/${community}/p/${made.id}/items`);
    tell(T.begunAgain);
  });

const open = ref<'step' | 'back' | 'cancel'>();
async function done(): Promise<void> {
  const name = open.value === 'step' ? STEP_WORDS[next.value?.action ?? '']?.name : open.value === 'back' ? T.back : T.cancel;
  open.value = undefined;
  if (name) tell(said(T.done.zh + name.zh, T.done.en + name.en));
  await refresh();
}
</script>

<template>
  <AskedPart v-slot="{ value: { value: own, version, road } }" :asked="asked">
    <h1 lang="zh-CN">{{ own.title }}</h1>
    <ol class="road">
      <li v-for="stop in road.stops" :key="stop.state" :class="{ past: stop.reached_at && stop.state !== road.state, here: stop.state === road.state }" :aria-current="stop.state === road.state ? 'step' : undefined">
        <span class="name">{{ say(stop.name) }}</span>
        <small v-if="stop.reached_at">{{ say(day(stop.reached_at)) }}</small>
      </li>
    </ol>

    <StruckNote :struck="own.struck" />
    <section v-if="road.next" class="card next">
      <h2>{{ say(labelled(T.next, STEPS[road.next.action] ?? T.next)) }}</h2>
      <template v-if="road.next.blockers.length > 0">
        <h3>{{ say(T.missing) }}</h3>
        <ul class="blockers">
          <li v-for="blocker in road.next.blockers" :key="blocker.code">
            {{ say(blocker.words) }}
            <small v-if="blocker.can_be_set_aside">{{ say(bracketed(T.asideFirst)) }}</small>
            <RouterLink v-if="remedy(blocker.code)" :to="remedy(blocker.code)!" class="small-button">{{ say(T.handle) }}</RouterLink>
          </li>
        </ul>
      </template>
      <p v-if="later && road.next.earliest">{{ say(T.possible) }} <strong>{{ say(moment(road.next.earliest)) }}</strong></p>
      <p v-if="road.next.opens && road.next.closes">{{ say(T.voting) }} {{ say(moment(road.next.opens)) }} {{ say(T.to) }} {{ say(deadline(road.next.closes)) }}</p>
      <p v-if="!leads && possible">{{ say(T.chairOnly) }}</p>
      <RouterLink v-else-if="possible && road.next.action === 'publish_candidates'" class="button main" :to="linkTo('nominations/list', community, poll)">{{ say(T.toDo) }}</RouterLink>
      <button v-else-if="possible" type="button" class="button" :class="{ main: road.next.ready }" @click="open = 'step'">{{ say(STEP_WORDS[road.next.action]?.name ?? T.next) }}</button>
    </section>
    <section v-else-if="road.state === 'cancelled'" class="card">
      <FormProblem :problem="problem" />
      <p>{{ say(T.beginAgainNote) }}</p>
      <button v-if="leads" type="button" class="button main" :disabled="sending" @click="beginAgain">{{ say(T.beginAgain) }}</button>
      <p v-else>{{ say(T.chairOnly) }}</p>
    </section>
    <p v-else class="panel">{{ say(T.byItself) }}</p>
    <section v-if="tasks.length > 0" class="card">
      <h2>{{ say(T.beside) }}</h2>
      <TaskLines :tasks="tasks" :community="community" :poll="poll" />
    </section>
    <ClockPart :until="road.next?.earliest ?? soon" @jumped="refresh" />
    <LossPart v-if="['open', 'closed', 'counted', 'published'].includes(state)" :key="state" :poll="poll" />
    <UnderwayPart :voting="road.voting" :counting="road.counting" />

    <p v-if="road.state !== 'draft'"><a :href="`/p/${poll}`" target="_blank" rel="noopener">{{ say(T.public) }}</a></p>
    <details v-if="leads && (earlier.length > 0 || cancellable)">
      <summary>{{ say(T.otherSteps) }}</summary>
      <div class="actions">
        <button v-if="earlier.length > 0" type="button" class="button" @click="open = 'back'">{{ say(T.back) }}</button>
        <button v-if="cancellable" type="button" class="button danger" @click="open = 'cancel'">{{ say(T.cancel) }}</button>
      </div>
    </details>

    <!-- Made anew if the step has changed meanwhile: its times and its reason would be those of before. -->
    <StepDialog v-if="open === 'step' && road.next" :key="JSON.stringify(road.next)" :community="community" :poll="poll" :version="version" :next="road.next" @close="open = undefined" @done="done" />
    <ReturnDialog v-else-if="open" :community="community" :poll="poll" :version="version" :earlier="open === 'back' ? earlier : []" @close="open = undefined" @done="done" />
  </AskedPart>
</template>
