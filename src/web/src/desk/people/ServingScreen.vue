<script setup lang="ts">
/**
 * Appoints the tellers and canvassers for a poll. Anyone with a conflict of interest is rejected, and the reason
 * appears next to their name.
 */
import { UserCheck } from 'lucide';
import { computed, reactive, ref, shallowRef, watch } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { asRefused, useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import { readRulings } from '../rulings/rulings.ts';
import TellerQuota from '../team/TellerQuota.vue';
import VerdictCard from '../term/VerdictCard.vue';
import { tell } from '../told.ts';
import { loadWork, usePlace } from '../work.ts';
import { ROLES } from '../words.ts';
import AssignDialog from './AssignDialog.vue';
import CanvasserTable from './CanvasserTable.vue';
import {
  formatBuildingList,
  isCounted,
  readAppointedStaff,
  readBuildings,
  readStaff,
  type Colleague,
} from './staff.ts';
import { JOBS, TEXTS } from './words.ts';
import './people.css';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const { poll: current, isChair, isInGroup: isEditor } = usePlace();
const hasEnded = computed(() => isCounted(current.value?.state));
const mayAppoint = computed(() => isChair.value && !hasEnded.value);

const staffQuery = useQuery(async () => {
  const [staff, serving, buildings] = await Promise.all([
    readStaff(community),
    readAppointedStaff(community, poll),
    mayAppoint.value ? readBuildings(community) : [],
  ]);
  const barred = new Set(staff.filter((person) => person.property_staff).map((person) => person.account));
  const appointed = new Set(serving.map((person) => `${person.account} ${person.role}`));
  return { staff, barred, appointed, buildings };
});
const reload = (): Promise<unknown> => Promise.all([staffQuery.again(), loadWork()]);
const keyOf = ({ account, role }: Colleague): string => `${account} ${role}`;

/** The people in each role. Those who are `available` are eligible, but have not been appointed. */
const roleGroups = computed(() => {
  const { staff = [], barred, appointed } = staffQuery.value ?? {};
  return (['teller', 'canvasser'] as const).map((role) => {
    const people = staff.filter((person) => person.role === role);
    return {
      role,
      people,
      available: people.filter((person) => !appointed?.has(keyOf(person)) && !barred?.has(person.account)),
    };
  });
});

const rulings = useQuery(async () => (isChair.value && hasEnded.value ? readRulings(community, poll) : undefined));

function mayChange(person: Colleague): boolean {
  if (staffQuery.value?.appointed.has(keyOf(person))) return mayAppoint.value;

  const isWantedForRecount = person.role === 'teller' && rulings.value?.awaiting === 'recount';
  return (mayAppoint.value || isWantedForRecount) && !staffQuery.value?.barred.has(person.account);
}

/** The error message for each failed change, keyed by account and role. */
const errors = reactive(new Map<string, string>());
const busy = ref(false);

async function setAppointed(person: Colleague, serves: boolean): Promise<void> {
  const params = { path: { community, poll, account: person.account, role: person.role } };
  if (serves) await api.PUT('/api/v1/communities/{community}/polls/{poll}/staff/{account}/roles/{role}', { params });
  else await api.DELETE('/api/v1/communities/{community}/polls/{poll}/staff/{account}/roles/{role}', { params });
}

/** Appoints or removes people one at a time, continuing after any failure. */
async function changeAll(people: readonly Colleague[], serve: boolean): Promise<void> {
  if (busy.value) return;
  busy.value = true;

  const changed: Colleague[] = [];
  for (const person of people) {
    errors.delete(keyOf(person));
    try {
      await setAppointed(person, serve);
      changed.push(person);
    } catch (reason) {
      errors.set(keyOf(person), asRefused(reason).message);
    }
  }

  await reload();
  busy.value = false;
  if (changed.length === 0) return;

  const who = changed.map((person) => person.name).join(' ');
  const undo = async (): Promise<void> => {
    for (const person of changed) await setAppointed(person, !serve);
    await staffQuery.again();
  };
  tell(
    serve ? bilingual(`已指定：${who}`, `Appointed: ${who}`) : bilingual(`不再指定：${who}`, `Removed: ${who}`),
    hasEnded.value ? undefined : undo,
  );
}

const canvassers = computed(() =>
  (staffQuery.value?.staff ?? []).filter(
    (person) => person.role === 'canvasser' && staffQuery.value?.appointed.has(keyOf(person)),
  ),
);
/** Today does not ask about a late canvasser who only delivers, so this is the way to confirm her in advance. */
const unconfirmed = useQuery(async () => {
  if (hasEnded.value || !isEditor.value) return [];

  const params = { path: { community, poll } };
  const { questions } = await api.GET('/api/v1/communities/{community}/polls/{poll}/staff-questions', { params });
  return questions.filter(({ kind }) => kind === 'invitation').map(({ account }) => account);
});
watch(canvassers, () => unconfirmed.again());

const canvasserToAssign = shallowRef<Colleague>();

function closeAndReload(): Promise<unknown> {
  canvasserToAssign.value = undefined;
  return reload();
}

const unappointed = computed(() => roleGroups.value.flatMap(({ available }) => available));
const summary = computed(() => {
  const [tellers = 0, canvassers = 0] = roleGroups.value.map(
    ({ people }) => people.filter((person) => staffQuery.value?.appointed.has(keyOf(person))).length,
  );
  const heading = bilingual(
    `本次有 ${tellers} 位计票人、${canvassers} 位三长`,
    `Tellers: ${tellers} · Canvassers: ${canvassers}`,
  );

  if (hasEnded.value) return { heading, note: TEXTS.counted, isWarning: false };
  if (!mayAppoint.value) return { heading, note: TEXTS.chairNames, isWarning: false };
  return { heading, note: tellers < 2 ? TEXTS.few : TEXTS.servingHint, isWarning: tellers < 2 };
});
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.serving) }}</h1>
  <AskedPart v-slot="{ value: { barred, appointed, buildings } }" :asked="staffQuery">
    <VerdictCard
      :icon="UserCheck"
      :heading="t(summary.heading)"
      :note="t(summary.note)"
      :is-warning="summary.isWarning"
    >
      <button
        v-if="mayAppoint && unappointed.length > 0"
        type="button"
        class="button main"
        :disabled="busy"
        @click="changeAll(unappointed, true)"
      >
        {{ t(TEXTS.all) }}
      </button>
    </VerdictCard>
    <section v-for="{ role, people } in roleGroups" :key="role" class="card job">
      <header>
        <h2>{{ t(ROLES[role]) }}</h2>
        <p>{{ t(JOBS[role]) }}</p>
      </header>
      <TellerQuota v-if="role === 'teller'" :community="community" :poll="poll" />
      <p v-if="people.length === 0 && (role === 'teller' || !mayAppoint)" class="panel">
        {{ t(TEXTS.none) }}
        <RouterLink :to="linkTo('people', community)">{{ t(TEXTS.toPeople) }}</RouterLink>
      </p>
      <ul class="list">
        <li v-for="person in people" :key="person.account">
          <label class="tick">
            <input
              type="checkbox"
              :checked="appointed.has(keyOf(person))"
              :disabled="busy || !mayChange(person)"
              @change="changeAll([person], !appointed.has(keyOf(person)))"
            />
            <span><strong lang="zh-CN">{{ person.name }}</strong> <small>{{ person.login }}</small></span>
          </label>
          <span v-if="role === 'canvasser'" class="soft apart">{{ t(formatBuildingList(person.buildings)) }}</span>
          <button
            v-if="role === 'canvasser' && buildings.length > 0"
            type="button"
            class="small-button"
            @click="canvasserToAssign = person"
          >
            {{ t(TEXTS.assign) }}
          </button>
          <RouterLink
            v-if="role === 'canvasser' && unconfirmed.value?.includes(person.account)"
            class="apart"
            :to="linkTo('confirmations', community, poll)"
          >
            {{ t(TEXTS.confirmFirst) }}
          </RouterLink>
          <span v-if="barred.has(person.account)" class="complaint apart">{{ t(TEXTS.property) }}</span>
          <span v-if="errors.has(keyOf(person))" class="complaint apart" role="alert">
            {{ '✗' }}
            {{ errors.get(keyOf(person)) }}
          </span>
        </li>
      </ul>
      <CanvasserTable
        v-if="role === 'canvasser' && mayAppoint"
        :community="community"
        :poll="poll"
        :buildings="buildings"
        :canvassers="canvassers"
        @changed="reload"
      />
    </section>
    <AssignDialog
      v-if="canvasserToAssign"
      :community="community"
      :colleague="canvasserToAssign"
      :buildings="buildings"
      :others="canvassers.filter((person) => person.account !== canvasserToAssign?.account)"
      @close="canvasserToAssign = undefined"
      @done="closeAndReload"
      @changed="reload"
    />
    <FoldPart :title="t(TEXTS.servingRule)">
      <p>{{ t(TEXTS.servingWhy) }}</p>
    </FoldPart>
    <FoldPart :title="t(TEXTS.barred)">
      <p>{{ t(TEXTS.barredWhy) }}</p>
    </FoldPart>
  </AskedPart>
</template>
