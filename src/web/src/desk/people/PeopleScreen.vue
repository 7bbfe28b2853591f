<script setup lang="ts">
/** Lists staff by role, buildings without a canvasser, and pending invitations. */
import { UserPlus, Users } from 'lucide';
import { computed, shallowRef } from 'vue';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import { useCommunity } from '../parts/place.ts';
import VerdictCard from '../term/VerdictCard.vue';
import { useRepeat } from '../repeat.ts';
import type { Role } from '../screen.ts';
import { session } from '../session.ts';
import { quiet, tell } from '../told.ts';
import { loadWork } from '../work.ts';
import { labelled, listed, ROLES } from '../words.ts';
import AccountWarnings from './AccountWarnings.vue';
import AssignDialog from './AssignDialog.vue';
import InviteDialog from './InviteDialog.vue';
import PersonDialog from './PersonDialog.vue';
import {
  becomeChair,
  formatBuildingList,
  grantable,
  readBuildings,
  readCompany,
  readInvitations,
  readStaff,
  unassigned,
  withdrawInvitation,
  type Colleague,
  type Invitation,
} from './staff.ts';
import { JOBS, TEXTS } from './words.ts';
import './people.css';

const { community } = defineProps<{ community: string }>();
const { overview, roles: ownRoles, hasRole } = useCommunity();
const grantableRoles = computed(() => grantable(ownRoles.value));
/** Subdistrict office staff can invite chairs but cannot revoke roles. */
const invitableRoles = computed(() =>
  overview.value?.office_staff ? [...new Set(['chair' as const, ...grantableRoles.value])] : grantableRoles.value,
);

const staffQuery = useQuery(async () => {
  const [staff, company, invitations, buildings, { offices }] = await Promise.all([
    readStaff(community),
    readCompany(community),
    invitableRoles.value.length > 0 ? readInvitations(community) : [],
    // Operators and auditors cannot view the roll's buildings.
    hasRole('chair', 'member', 'supervisor', 'teller') ? readBuildings(community) : [],
    api.GET('/api/v1/communities/{community}/office', { params: { path: { community } } }),
  ]);

  return {
    staff: [...staff, ...company],
    open: invitations.filter((invitation) => invitation.state === 'open'),
    buildings,
    offices,
  };
});
const unassignedBuildings = computed(() =>
  staffQuery.value?.staff.some(({ role }) => role === 'canvasser')
    ? unassigned(staffQuery.value.buildings, staffQuery.value.staff)
    : [],
);

const ROLE_ORDER = Object.keys(JOBS) as (keyof typeof JOBS)[];
const groups = computed(() =>
  ROLE_ORDER.map((role) => ({
    role,
    people: (staffQuery.value?.staff ?? []).filter((person) => person.role === role),
  })).filter(
    ({ role, people }) => people.length > 0 || (role === 'supervisor' && Boolean(staffQuery.value?.offices.length)),
  ),
);

/** The roles that a vote needs. */
const NEEDED_ROLES = ['chair', 'member', 'supervisor', 'teller', 'canvasser'] as const;
const summary = computed(() => {
  const count = new Set(staffQuery.value?.staff.map(({ account }) => account)).size;
  const missing = NEEDED_ROLES.filter((needed) => groups.value.every(({ role }) => role !== needed));
  return {
    heading:
      count > 0
        ? bilingual(`${count} 人已经加入`, `${count} ${count === 1 ? 'person has' : 'people have'} joined`)
        : TEXTS.nobodyJoined,
    note:
      missing.length > 0 ? labelled(TEXTS.missingRoles, listed(missing.map((role) => ROLES[role]))) : TEXTS.allRoles,
  };
});

function officeStaff(offices: readonly Schema<'SupervisingOffice'>[]): Bilingual {
  const names = offices.map(({ name }) => name);
  return bilingual(`${names.join('、')}的全体工作人员`, `All staff of ${names.join(' and ')}`);
}

const isInviting = shallowRef(false);
const canvasserToAssign = shallowRef<Colleague>();
const managedPerson = shallowRef<readonly Colleague[]>();

async function closeAndReload(): Promise<void> {
  canvasserToAssign.value = undefined;
  managedPerson.value = undefined;
  await Promise.all([staffQuery.again(), loadWork()]);
}

function onInvited(): Promise<void> {
  // Dismiss the message that suggested inviting someone.
  quiet();
  return closeAndReload();
}

// Do not refresh while a dialog is open, because it edits the version it was opened with.
useRepeat(
  () => Boolean(staffQuery.value?.open.length) && !canvasserToAssign.value && !managedPerson.value,
  () => staffQuery.again(),
);

const manage = (person: Colleague, staff: readonly Colleague[]): unknown =>
  (managedPerson.value = staff.filter((other) => other.account === person.account));
const canAssign = (buildings: readonly Schema<'Building'>[]): boolean =>
  grantableRoles.value.includes('canvasser') && buildings.length > 0;
const mayStepDown = computed(
  () => (staffQuery.value?.staff ?? []).filter((person) => person.role === 'chair').length > 1,
);
const isSelf = ({ account }: Colleague): boolean => account === session.me?.id;
const mayManage = computed(() => hasRole('chair', 'member', 'supervisor', 'operator'));

const { sending, problem, key, send } = useForm();
const takeChair = (): Promise<void> =>
  send(async () => {
    await becomeChair(community, key('chair'));
    await loadWork();
    await staffQuery.again();
    tell(TEXTS.nowChair);
  });

const withdraw = ({ id }: Invitation): Promise<void> =>
  send(async () => {
    await withdrawInvitation(community, id);
    tell(TEXTS.withdrawn);
    await staffQuery.again();
  });
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <AskedPart v-slot="{ value: { staff, open, buildings, offices } }" :asked="staffQuery">
    <VerdictCard :icon="Users" :heading="t(summary.heading)" :note="t(summary.note)">
      <button v-if="invitableRoles.length > 0" type="button" class="button main" @click="isInviting = true">
        <AppIcon :icon="UserPlus" />{{ t(TEXTS.invite) }}
      </button>
    </VerdictCard>
    <FormProblem :problem="problem" />
    <AccountWarnings v-if="hasRole('supervisor')" :community="community" />
    <div v-if="hasRole('operator') && !staff.some(({ role }) => role === 'chair')" class="panel warn">
      <p>{{ t(TEXTS.noChair) }}</p>
      <button type="button" class="button" :disabled="sending" @click="takeChair">{{ t(TEXTS.iAmChair) }}</button>
    </div>
    <p v-if="unassignedBuildings.length > 0" class="panel warn">
      {{ t(TEXTS.unassigned) }}<strong>{{ t(formatBuildingList(unassignedBuildings.map((building) => building.name))) }}</strong>
    </p>

    <section v-if="open.length > 0" class="card job">
      <h2>{{ t(TEXTS.invitations) }}</h2>
      <ul class="list">
        <li v-for="invitation in open" :key="invitation.id">
          <div class="grow">
            <strong v-if="invitation.name" lang="zh-CN">{{ invitation.name }}</strong>
            <span v-else class="soft">{{ t(TEXTS.unnamed) }}</span>
            <p>
              {{ t(ROLES[invitation.role as Role]) }}
              {{ t(formatBuildingList(invitation.buildings)) }} ·
              {{ t(TEXTS.until) }}
              {{ t(moment(invitation.expires_at)) }}
            </p>
          </div>
          <button
            v-if="grantableRoles.length > 0 || invitation.role === 'chair'"
            type="button"
            class="small-button"
            :disabled="sending"
            @click="withdraw(invitation)"
          >
            {{ t(TEXTS.withdraw) }}
          </button>
        </li>
      </ul>
    </section>

    <div class="grid halves">
      <section v-for="{ role, people } in groups" :key="role" class="card job">
        <header>
          <h2>{{ t(ROLES[role]) }}</h2>
          <p>{{ t(JOBS[role]) }}</p>
        </header>
        <p v-if="role === 'supervisor' && offices.length > 0">{{ t(officeStaff(offices)) }}</p>
        <ul v-if="people.length > 0" class="list">
          <li v-for="person in people" :key="person.account">
            <span class="tile good minor" lang="zh-CN" aria-hidden="true">{{ [...person.name][0] }}</span>
            <div class="grow">
              <strong lang="zh-CN">{{ person.name }}</strong> <small>{{ person.login }}</small>
              <p v-if="person.property_staff">{{ t(TEXTS.property) }}</p>
              <template v-if="role === 'canvasser'">
                <p v-if="person.buildings.length > 0">{{ t(formatBuildingList(person.buildings)) }}</p>
                <div v-else class="complaint">{{ t(TEXTS.noBuildings) }}</div>
              </template>
            </div>
            <button
              v-if="role === 'canvasser' && canAssign(buildings)"
              type="button"
              class="small-button"
              @click="canvasserToAssign = person"
            >
              {{ t(TEXTS.assign) }}
            </button>
            <button
              v-if="isSelf(person) ? role === 'chair' && mayStepDown : mayManage"
              type="button"
              class="small-button"
              @click="manage(person, staff)"
            >
              {{ t(isSelf(person) ? TEXTS.stepDown : TEXTS.manage) }}
            </button>
          </li>
        </ul>
      </section>
    </div>

    <FoldPart :title="t(TEXTS.barred)">
      <p>{{ t(TEXTS.barredWhy) }}</p>
    </FoldPart>

    <InviteDialog
      v-if="isInviting"
      :community="community"
      :roles="invitableRoles"
      :buildings="buildings"
      :staff="staff"
      @close="isInviting = false"
      @made="onInvited"
    />
    <AssignDialog
      v-if="canvasserToAssign"
      :community="community"
      :colleague="canvasserToAssign"
      :buildings="buildings"
      :others="staff.filter((person) => person.account !== canvasserToAssign?.account)"
      @close="canvasserToAssign = undefined"
      @done="closeAndReload"
      @changed="staffQuery.again()"
    />
    <PersonDialog
      v-if="managedPerson"
      :assignments="managedPerson"
      :revocable-roles="grantableRoles"
      :may-step-down="mayStepDown"
      @close="managedPerson = undefined"
      @done="closeAndReload"
    />
  </AskedPart>
</template>
