<script setup lang="ts">
/** 人员与分工: who does what, the buildings that no canvasser has, and the invitations on their way. */
import { UserPlus, Users } from 'lucide';
import { computed, shallowRef } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import VerdictCard from '../term/VerdictCard.vue';
import { useRepeat } from '../repeat.ts';
import type { Role } from '../screen.ts';
import { session } from '../session.ts';
import { quiet, tell } from '../told.ts';
import { loadWork, rolesIn, usePlace } from '../work.ts';
import { labelled, listed, ROLES } from '../words.ts';
import AccountWarnings from './AccountWarnings.vue';
import AssignDialog from './AssignDialog.vue';
import InviteDialog from './InviteDialog.vue';
import PersonDialog from './PersonDialog.vue';
import {
  becomeChair,
  buildingsInWords,
  grantable,
  readCompany,
  readInvitations,
  readStaff,
  unassigned,
  type Colleague,
  type Invitation,
} from './staff.ts';
import { JOBS, T } from './words.ts';
import './people.css';

const { community } = defineProps<{ community: string }>();
const place = usePlace();
const own = computed(() => rolesIn(place.community.value));
const has = (...roles: readonly Role[]): boolean => roles.some((role) => own.value.includes(role));
const mayGrant = computed(() => grantable(own.value));
/** An office's staff invite chairs, but take no role away. */
const mayInvite = computed(() =>
  place.community.value?.office_staff ? [...new Set(['chair' as const, ...mayGrant.value])] : mayGrant.value,
);

const asked = ask(async () => {
  const [staff, company, invitations, buildings, { offices }] = await Promise.all([
    readStaff(community),
    readCompany(community),
    mayInvite.value.length > 0 ? readInvitations(community) : [],
    // Operators and auditors see no units.
    has('chair', 'member', 'supervisor', 'teller')
      ? read(api.GET('/api/v1/communities/{community}/roll/buildings', { params: { path: { community } } }))
      : { items: [] },
    read(api.GET('/api/v1/communities/{community}/office', { params: { path: { community } } })),
  ]);
  return {
    staff: [...staff, ...company],
    open: invitations.filter((one) => one.state === 'open'),
    buildings: buildings.items,
    offices,
  };
});
const left = computed(() =>
  asked.value?.staff.some(({ role }) => role === 'canvasser')
    ? unassigned(asked.value.buildings, asked.value.staff)
    : [],
);

const ORDER = Object.keys(JOBS) as (keyof typeof JOBS)[];
const groups = computed(() =>
  ORDER.map((role) => ({ role, people: (asked.value?.staff ?? []).filter((one) => one.role === role) })).filter(
    ({ role, people }) => people.length > 0 || (role === 'supervisor' && Boolean(asked.value?.offices.length)),
  ),
);
/** The roles that a vote needs. */
const NEEDED_ROLES = ['chair', 'member', 'supervisor', 'teller', 'canvasser'] as const;
const verdict = computed(() => {
  const count = new Set(asked.value?.staff.map(({ account }) => account)).size;
  const missing = NEEDED_ROLES.filter((needed) => groups.value.every(({ role }) => role !== needed));
  return {
    heading:
      count > 0
        ? said(`${count} 人已经加入`, `${count} ${count === 1 ? 'person has' : 'people have'} joined`)
        : T.nobodyJoined,
    note: missing.length > 0 ? labelled(T.missingRoles, listed(missing.map((role) => ROLES[role]))) : T.allRoles,
  };
});

function officeStaff(offices: readonly Schema<'SupervisingOffice'>[]): Said {
  const names = offices.map(({ name }) => name);
  return said(`${names.join('、')}的全体工作人员`, `All staff of ${names.join(' and ')}`);
}

const inviting = shallowRef(false);
const assigning = shallowRef<Colleague>();
const managed = shallowRef<readonly Colleague[]>();
async function done(): Promise<void> {
  [assigning.value, managed.value] = [undefined, undefined];
  await Promise.all([asked.again(), loadWork()]);
}
function invited(): Promise<void> {
  // The line that named inviting as the next step is out of date.
  quiet();
  return done();
}
// A dialog keeps the version of the staff that it was opened with.
useRepeat(
  () => Boolean(asked.value?.open.length) && !assigning.value && !managed.value,
  () => asked.again(),
);
const manage = (one: Colleague, staff: readonly Colleague[]): unknown =>
  (managed.value = staff.filter((other) => other.account === one.account));
const canAssign = (buildings: readonly Schema<'Building'>[]): boolean =>
  mayGrant.value.includes('canvasser') && buildings.length > 0;
const mayStepDown = computed(() => (asked.value?.staff ?? []).filter((one) => one.role === 'chair').length > 1);
const manageable = computed(() => has('chair', 'member', 'supervisor', 'operator'));

const { sending, problem, key, send } = useForm();
const takeChair = (): Promise<void> =>
  send(async () => {
    await becomeChair(community, key('chair'));
    await loadWork();
    await asked.again();
    tell(T.nowChair);
  });
const withdraw = ({ id }: Invitation): Promise<void> =>
  send(async () => {
    await read(
      api.DELETE('/api/v1/communities/{community}/invitations/{invitation}', {
        params: { path: { community, invitation: id } },
      }),
    );
    tell(T.withdrawn);
    await asked.again();
  });
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <AskedPart v-slot="{ value: { staff, open, buildings, offices } }" :asked="asked">
    <VerdictCard :icon="Users" :heading="say(verdict.heading)" :note="say(verdict.note)">
      <button v-if="mayInvite.length > 0" type="button" class="button main" @click="inviting = true"
        ><AppIcon :icon="UserPlus" />{{ say(T.invite) }}</button
      >
    </VerdictCard>
    <FormProblem :problem="problem" />
    <AccountWarnings v-if="has('supervisor')" :community="community" />
    <div v-if="has('operator') && !staff.some(({ role }) => role === 'chair')" class="panel warn">
      <p>{{ say(T.noChair) }}</p>
      <button type="button" class="button" :disabled="sending" @click="takeChair">{{ say(T.iAmChair) }}</button>
    </div>
    <p v-if="left.length > 0" class="panel warn"
      >{{ say(T.unassigned) }}<strong>{{ say(buildingsInWords(left.map((one) => one.name))) }}</strong></p
    >

    <section v-if="open.length > 0" class="card job">
      <h2>{{ say(T.invitations) }}</h2>
      <ul class="list">
        <li v-for="one in open" :key="one.id">
          <div class="grow">
            <strong v-if="one.name" lang="zh-CN">{{ one.name }}</strong>
            <span v-else class="soft">{{ say(T.unnamed) }}</span>
            <p
              >{{ say(ROLES[one.role as Role]) }} {{ say(buildingsInWords(one.buildings)) }} · {{ say(T.until) }}
              {{ say(moment(one.expires_at)) }}</p
            >
          </div>
          <button
            v-if="mayGrant.length > 0 || one.role === 'chair'"
            type="button"
            class="small-button"
            :disabled="sending"
            @click="withdraw(one)"
            >{{
              say(T.withdraw)
            }}</button
          >
        </li>
      </ul>
    </section>

    <div class="grid halves">
      <section v-for="{ role, people } in groups" :key="role" class="card job">
        <header
          ><h2>{{ say(ROLES[role]) }}</h2><p>{{ say(JOBS[role]) }}</p></header
        >
        <p v-if="role === 'supervisor' && offices.length > 0">{{ say(officeStaff(offices)) }}</p>
        <ul v-if="people.length > 0" class="list">
          <li v-for="one in people" :key="one.account">
            <span class="tile good minor" lang="zh-CN" aria-hidden="true">{{ [...one.name][0] }}</span>
            <div class="grow">
              <strong lang="zh-CN">{{ one.name }}</strong> <small>{{ one.login }}</small>
              <p v-if="one.property_staff">{{ say(T.property) }}</p>
              <template v-if="role === 'canvasser'">
                <p v-if="one.buildings.length > 0">{{ say(buildingsInWords(one.buildings)) }}</p>
                <div v-else class="complaint">{{ say(T.noBuildings) }}</div>
              </template>
            </div>
            <button
              v-if="role === 'canvasser' && canAssign(buildings)"
              type="button"
              class="small-button"
              @click="assigning = one"
              >{{
                say(T.assign)
              }}</button
            >
            <button
              v-if="manageable && one.account !== session.me?.id"
              type="button"
              class="small-button"
              @click="manage(one, staff)"
              >{{
                say(T.manage)
              }}</button
            >
            <button
              v-else-if="role === 'chair' && mayStepDown && one.account === session.me?.id"
              type="button"
              class="small-button"
              @click="manage(one, staff)"
              >{{
                say(T.stepDown)
              }}</button
            >
          </li>
        </ul>
      </section>
    </div>

    <FoldPart :title="say(T.barred)">
      <p>{{ say(T.barredWhy) }}</p>
    </FoldPart>

    <InviteDialog
      v-if="inviting"
      :community="community"
      :place="place.community.value?.name ?? ''"
      :roles="mayInvite"
      :buildings="buildings"
      :staff="staff"
      @close="inviting = false"
      @made="invited"
    />
    <AssignDialog
      v-if="assigning"
      :community="community"
      :colleague="assigning"
      :buildings="buildings"
      :others="staff.filter((one) => one.account !== assigning?.account)"
      @close="assigning = undefined"
      @done="done"
      @changed="asked.again()"
    />
    <PersonDialog
      v-if="managed"
      :community="community"
      :held="managed"
      :contact="has('chair', 'member', 'supervisor')"
      :may-take="mayGrant"
      :may-step-down="mayStepDown"
      @close="managed = undefined"
      @done="done"
    />
  </AskedPart>
</template>
