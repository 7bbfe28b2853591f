<script setup lang="ts" generic="Name extends 'roll' | 'participants'">
/**
 * A voter list that is public for a limited time, with a flat search, totals and the full list. It is never cached, and
 * disappears from the screen as soon as the server reports that the display period has ended.
 */
import { computed, nextTick, onBeforeUnmount, ref, shallowRef } from 'vue';
import type { ResponseBody } from '../../api/responses.ts';
import { fetchJson, type Refused } from '../../base/api.ts';
import { deadline } from '../../base/figures.ts';
import type { Address } from '../../base/identity/identity.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import ProblemNote from '../../base/parts/ProblemNote.vue';
import TextField from '../../base/parts/TextField.vue';
import { asRefused, toQueryString, useQuery, type Page } from '../../base/query.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { linkToObjection } from '../objections/flat.ts';
import { path } from '../poll.ts';
import RollVoters from './RollVoters.vue';
import { W as TEXTS } from './words.ts';

/** The response type for each list's API path. */
interface Lists {
  roll: ResponseBody<'polls/ID/roll'>;
  participants: ResponseBody<'polls/ID/participants'>;
}
type Voters = Lists[keyof Lists]['voters'];

const { name, words, objection } = defineProps<{
  name: Name;
  words: Readonly<Record<'intro' | 'found' | 'right' | 'wrong' | 'total' | 'all' | 'over' | 'overNext', Bilingual>>;
  /** The topic to use for objections to an entry. */
  objection: 'roll' | 'ballot';
}>();
defineSlots<{
  /** The totals of all voters on the list. */
  default(given: { value: Lists[Name] }): unknown;
  /** Shown if the flat is not on the list. */
  none(): unknown;
  /** Additional actions for the voters who were found. */
  found?(given: { voters: Voters['items']; flat: Address }): unknown;
  /** Shown after the display period has ended. */
  over(): unknown;
}>();

async function read(fields: Readonly<Record<string, string | number | undefined>>): Promise<Lists[Name]> {
  // TypeScript cannot work out the response for a generic name, so request the union of both lists and narrow it again.
  const route: keyof Lists = name;
  const list = await fetchJson(path(`${route}${toQueryString(fields)}`), { fresh: true });
  // eslint-disable-next-line @typescript-eslint/no-unnecessary-type-assertion -- the linter reads `Name` as its whole constraint
  return list as Lists[Name];
}

const totals = useQuery(() => read({ limit: 1 }));
const room = ref('');
const found = shallowRef<Voters['items']>();
/** The flat that was searched for, spelled as in the list. */
const flat = shallowRef<Address>();
const problem = shallowRef<Refused>();
const showsFullList = ref(false);
const answer = ref<HTMLElement>();

async function find(): Promise<void> {
  problem.value = undefined;
  try {
    const typed = room.value.trim();
    const { voters } = await read({ room: typed });
    found.value = voters.items;

    // An empty search returns everyone. An owner of several flats matches a search for any of them.
    const units = typed ? (voters.items[0]?.units ?? []) : [];
    flat.value = units.find((unit) => typed.includes(unit.room)) ?? units[0];
  } catch (reason) {
    found.value = undefined;
    problem.value = asRefused(reason);
    if (problem.value.status === 410) await totals.again();
  }

  // On a small phone, the result would otherwise be off screen.
  await nextTick();
  answer.value?.scrollIntoView({ block: 'nearest' });
}

const page = (cursor: string | undefined): Promise<Page<Voters['items'][number]>> =>
  read({ cursor, limit: 100 }).then(({ voters }) => voters);
const over = computed(() => totals.problem?.status === 410 || problem.value?.status === 410);

// Check periodically, because the page may still be open when the display period ends.
const timer = setInterval(() => {
  if (!over.value) void totals.again();
}, 60_000);
onBeforeUnmount(() => clearInterval(timer));
</script>

<template>
  <div v-if="over" class="card" role="status">
    <p><b>{{ t(words.over) }}</b></p>
    <p>{{ t(words.overNext) }}</p>
    <slot name="over" />
  </div>
  <template v-else>
    <p class="small">{{ t(words.intro) }}</p>
    <form class="card" @submit.prevent="find">
      <TextField v-model="room" :label="t(TEXTS.label)" :hint="t(TEXTS.hint)" :most="40" />
      <button type="submit" class="button main">{{ t(TEXTS.find) }}</button>
    </form>
    <div ref="answer" aria-live="polite">
      <p v-if="problem?.code === 'outside_extent'" class="panel warn">{{ problem.message }}</p>
      <ProblemNote v-else-if="problem" :problem="problem" @again="find" />
      <slot v-else-if="found?.length === 0" name="none" />
      <template v-else-if="found">
        <h2>{{ t(words.found) }}</h2>
        <RollVoters :voters="found" />
        <p v-if="!found.some((voter) => voter.is_owner_unknown)">{{ t(words.right) }}</p>
        <template v-if="flat">
          <a class="button" :href="linkToObjection(objection, 'own', flat)">{{ t(words.wrong) }}</a>
          <slot name="found" :voters="found" :flat="flat" />
        </template>
      </template>
    </div>

    <AskedPart v-slot="{ value }" :asked="totals">
      <section aria-labelledby="total">
        <div class="card">
          <h2 id="total">{{ t(words.total) }}</h2>
          <p v-if="value.until" class="small soft">{{ t(TEXTS.until) }} {{ t(deadline(value.until)) }}</p>
          <slot :value="value" />
        </div>
        <button v-if="!showsFullList" type="button" class="button" @click="showsFullList = true">
          {{ t(words.all) }}
        </button>
        <MoreRows v-else v-slot="{ rows }" :page="page"><RollVoters :voters="rows" /></MoreRows>
      </section>
    </AskedPart>
  </template>
</template>
