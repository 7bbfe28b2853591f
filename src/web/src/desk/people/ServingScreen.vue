<script setup lang="ts">
/**
 * Who serves in this poll as teller or canvasser. Whoever has an interest in the outcome is refused, and the reason
 * stands beside the name.
 */
import { UserCheck } from 'lucide';
import { computed, reactive, ref } from 'vue';
import { said } from '../../audit/said.ts';
import { ask, asRefused } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import VerdictCard from '../term/VerdictCard.vue';
import { tell } from '../told.ts';
import { loadWork, rolesIn, usePlace } from '../work.ts';
import { ROLES } from '../words.ts';
import { buildingsInWords, readServing, readStaff, type Colleague } from './staff.ts';
import { JOBS, T } from './words.ts';
import './people.css';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const place = usePlace();
const asked = ask(async () => {
  const [staff, serving] = await Promise.all([readStaff(community), readServing(community, poll)]);
  const barred = new Set(staff.filter((one) => one.property_staff).map((one) => one.account));
  const named = new Set(serving.map((one) => `${one.account} ${one.role}`));
  return { staff, barred, named };
});
const nameOf = ({ account, role }: Colleague): string => `${account} ${role}`;

interface Office {
  readonly role: 'teller' | 'canvasser';
  readonly people: readonly Colleague[];
  /** Who could be named and is not. */
  readonly left: readonly Colleague[];
}
const offices = computed((): readonly Office[] => {
  const { staff = [], barred, named } = asked.value ?? {};
  return (['teller', 'canvasser'] as const).map((role) => {
    const people = staff.filter((one) => one.role === role);
    return { role, people, left: people.filter((one) => !named?.has(nameOf(one)) && !barred?.has(one.account)) };
  });
});

const COUNTED = ['counted', 'published', 'final', 'filed', 'cancelled'];
const ended = computed(() => COUNTED.includes(place.poll.value?.state ?? ''));
const names = computed(() => rolesIn(place.community.value).includes('chair') && !ended.value);
/** Why somebody was refused, by account and office. */
const refusals = reactive(new Map<string, string>());
const busy = ref(false);

async function change(one: Colleague, serves: boolean): Promise<void> {
  const params = { path: { community, poll, account: one.account, role: one.role } };
  if (serves)
    await read(api.PUT('/api/v1/communities/{community}/polls/{poll}/staff/{account}/roles/{role}', { params }));
  else await read(api.DELETE('/api/v1/communities/{community}/polls/{poll}/staff/{account}/roles/{role}', { params }));
}

/** Names or dismisses people one after another. One who is refused does not keep the others from it. */
async function changeAll(people: readonly Colleague[], serve: boolean): Promise<void> {
  if (busy.value) return;
  busy.value = true;
  const changed: Colleague[] = [];
  for (const one of people) {
    refusals.delete(nameOf(one));
    try {
      await change(one, serve);
      changed.push(one);
    } catch (reason) {
      refusals.set(nameOf(one), asRefused(reason).message);
    }
  }
  await Promise.all([asked.again(), loadWork()]);
  busy.value = false;
  if (changed.length === 0) return;
  const who = changed.map((one) => one.name).join(' ');
  tell(
    serve ? said(`已指定：${who}`, `Named: ${who}`) : said(`不再指定：${who}`, `No longer named: ${who}`),
    async () => {
      for (const one of changed) await change(one, !serve);
      await asked.again();
    },
  );
}
const unnamed = computed(() => offices.value.flatMap(({ left }) => left));
const verdict = computed(() => {
  const [tellers = 0, canvassers = 0] = offices.value.map(
    ({ people }) => people.filter((one) => asked.value?.named.has(nameOf(one))).length,
  );
  const heading = said(
    `本次有 ${tellers} 位计票人、${canvassers} 位三长`,
    `Tellers in this vote: ${tellers}; canvassers: ${canvassers}`,
  );
  if (ended.value) return { heading, note: T.counted, isWarning: false };
  if (!names.value) return { heading, note: T.chairNames, isWarning: false };
  return { heading, note: tellers < 2 ? T.few : T.servingHint, isWarning: tellers < 2 };
});
</script>

<template>
  <h1 class="unseen">{{ say(T.serving) }}</h1>
  <AskedPart v-slot="{ value: { barred, named } }" :asked="asked">
    <VerdictCard
      :icon="UserCheck"
      :heading="say(verdict.heading)"
      :note="say(verdict.note)"
      :is-warning="verdict.isWarning"
    >
      <button
        v-if="names && unnamed.length > 0"
        type="button"
        class="button main"
        :disabled="busy"
        @click="changeAll(unnamed, true)"
        >{{
          say(T.all)
        }}</button
      >
    </VerdictCard>
    <section v-for="{ role, people } in offices" :key="role" class="card job">
      <header
        ><h2>{{ say(ROLES[role]) }}</h2><p>{{ say(JOBS[role]) }}</p></header
      >
      <p v-if="people.length === 0" class="panel"
        >{{ say(T.none) }} <RouterLink :to="linkTo('people', community)">{{ say(T.toPeople) }}</RouterLink></p
      >
      <ul class="list">
        <li v-for="one in people" :key="one.account">
          <label class="tick">
            <input
              type="checkbox"
              :checked="named.has(nameOf(one))"
              :disabled="!names || busy || (barred.has(one.account) && !named.has(nameOf(one)))"
              @change="changeAll([one], !named.has(nameOf(one)))"
            />
            <span><strong lang="zh-CN">{{ one.name }}</strong> <small>{{ one.login }}</small></span>
          </label>
          <span v-if="role === 'canvasser'" class="soft apart">{{ say(buildingsInWords(one.buildings)) }}</span>
          <span v-if="barred.has(one.account)" class="complaint apart">{{ say(T.property) }}</span>
          <span v-if="refusals.has(nameOf(one))" class="complaint apart" role="alert"
            >✗ {{ refusals.get(nameOf(one)) }}</span
          >
        </li>
      </ul>
    </section>
    <FoldPart :title="say(T.servingRule)">
      <p>{{ say(T.servingWhy) }}</p>
    </FoldPart>
    <FoldPart :title="say(T.barred)">
      <p>{{ say(T.barredWhy) }}</p>
    </FoldPart>
  </AskedPart>
</template>
