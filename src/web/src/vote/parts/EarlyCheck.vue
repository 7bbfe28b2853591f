<script setup lang="ts">
/** Before voting opens, tells an owner whether this phone is ready, and offers an ID check if it is not. */
import { computed } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { room } from '../../base/figures.ts';
import { describeEndedCheck } from '../../base/identity/check/state.ts';
import { useQuery, type Schema } from '../../base/query.ts';
import { hasSms } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { state, type Poll } from '../voting.ts';
import { startCheck } from './start-check.ts';

type Owner = Schema<'RememberedOwners'>['owners'][number];

const { poll } = defineProps<{ poll: Poll }>();

const TEXTS = {
  ready: ({ name, unit }: Owner): Bilingual =>
    bilingual(
      `${name}已经核验。开始以后，用这部手机就能投 ${room(unit).zh} 的票。`,
      `The ID of ${name} has been checked. Once voting opens, this phone can vote for ${room(unit).en}.`,
    ),
  needed: bilingual(
    '用手机投票，要先请工作人员看一次身份证。现在就可以办，但不能找送这张通知单的人。',
    'To vote by phone, show staff your ID card once. You can do that now, but not with the person who delivered this slip.',
  ),
  optional: bilingual(
    '名册上没有您现在的手机号？请工作人员看一次身份证，就不用收验证码。',
    'If the roll does not have your current phone number, show staff your ID card once. You then need no code.',
  ),
  start: bilingual('去当面核验', 'Get my ID checked'),
};

const signIns = useQuery(() => fetchJson(`communities/${poll.community}/owner/resume`, { withCookies: true }));

const findBallot = ({ check }: Owner): Schema<'CheckedBallot'> | undefined =>
  check?.ballots?.find((ballot) => ballot.poll === poll.id);

/** The slip's flat is not known until the poll has been prepared. */
function mayOwnSlip({ unit }: Owner): boolean {
  const voter = state.session?.voter;
  if (!voter) return true;

  return [voter, ...(voter.other_addresses ?? [])].some(
    (flat) => flat.building === unit.building && flat.stair === unit.stair && flat.room === unit.room,
  );
}

const outlastsVoting = ({ check }: Owner): boolean =>
  Date.parse(check?.expires_at ?? '') >= Date.parse(poll.meeting?.closes ?? '');

const checkedOwners = computed<Owner[]>(
  () => signIns.value?.owners.filter((owner) => findBallot(owner) && mayOwnSlip(owner) && outlastsVoting(owner)) ?? [],
);
const needsCheck = computed<boolean>(
  () =>
    !signIns.waiting && checkedOwners.value.every((owner) => findBallot(owner)?.hindrance === 'check_witness_barred'),
);
const mayGetCode = state.session ? state.session.levels.includes('sms') && !state.session.lacks_phone : hasSms();
</script>

<template>
  <p
    v-for="owner in checkedOwners"
    :key="owner.id"
    class="panel"
    :class="findBallot(owner)?.hindrance ? 'warn' : 'good'"
    role="status"
  >
    {{ t(findBallot(owner)?.advice ?? TEXTS.ready(owner)) }}
  </p>
  <div v-if="needsCheck" class="card">
    <template v-for="{ id, name, check } in signIns.value?.ended" :key="id">
      <p v-if="check">{{ t(describeEndedCheck(name, check)) }}</p>
    </template>
    <p>{{ t(mayGetCode ? TEXTS.optional : TEXTS.needed) }}</p>
    <button type="button" class="button" :class="{ main: !mayGetCode }" @click="startCheck(poll)">
      {{ t(TEXTS.start) }}
    </button>
  </div>
</template>
