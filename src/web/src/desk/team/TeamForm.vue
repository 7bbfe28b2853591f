<script setup lang="ts">
/** Lets the chair choose two colleagues and decide who holds the keys. */
import { computed, reactive, ref, useId, useTemplateRef } from 'vue';
import { useForm, type Form } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { rememberTrusteeLinks } from '../opening/links.ts';
import TrusteeFields from '../opening/TrusteeFields.vue';
import { session } from '../session.ts';
import { DESK_TEXTS, ROLES } from '../words.ts';
import { listDuties } from './duties.ts';
import MemberCard from './MemberCard.vue';
import RiskNote from './RiskNote.vue';
import {
  findKeyHolders,
  listAccounts,
  proposeKeyHolders,
  readTeam,
  type KeyHolders,
  type Member,
  type Side,
  type TeamFacts,
} from './team.ts';
import { labelColleague, SIDES, STATES, TEXTS } from './words.ts';

interface Person {
  name: string;
  side: Side;
}

const { facts } = defineProps<{ facts: TeamFacts }>();
const emit = defineEmits<{ named: [invitations: readonly Schema<'TeamInvitation'>[]]; cancel: [] }>();
const id = useId();
const { sending, problem, wrong, key, send } = useForm();

const accounts = listAccounts(facts.staff, session.me?.id);
// The meeting notice states whom the chair represents, so the chair must choose this explicitly.
const chair = reactive<{ name: string; side: Side | undefined }>({
  name: session.me?.name ?? '',
  side: facts.members[0]?.side,
});
const colleagues = reactive([proposeColleague(facts.members[1]), proposeColleague(facts.members[2])]);
const keyHolders = ref(proposeKeyHolders(facts));
const discardsKeys = ref(false);

/** Outside trustees who are already appointed stay, because they may have made their keys. */
const asksForTrustees = computed(
  () => keyHolders.value === 'others' && (!facts.trustees || findKeyHolders(facts) !== 'others'),
);
const trusteeFields = useTemplateRef<{ appoint: (key: Form['key']) => Promise<void> }>('trusteeFields');
/** The service returns each link only once, so these must survive a refusal of the trustees. */
const invitations: Schema<'TeamInvitation'>[] = [];

const isOneSided = computed(() => colleagues.every(({ side }) => side === chair.side));
const alternative = computed((): { keyHolders: KeyHolders; label: Bilingual } => {
  if (keyHolders.value !== 'team') return { keyHolders: 'team', label: TEXTS.useTeam };
  return { keyHolders: 'others', label: TEXTS.useOthers };
});

function proposeColleague(member: Member | undefined): Person {
  if (!member || member.state === 'left') return { name: '', side: 'owners' };
  return { name: member.name, side: member.side };
}

function findAccount(name: string, members: readonly Member[]): string | undefined {
  const member = members.find((one) => one.name === name.trim() && one.state === 'joined');
  return member?.account ?? accounts.get(name.trim());
}

const submit = (): Promise<void> =>
  send(async () => {
    const chairSide = chair.side;
    if (!chairSide) return;

    const { community, id: poll } = facts.poll;
    // A colleague who joined while the form was open must not be invited again.
    const members = await readTeam(community, poll);
    const body = {
      chair_side: chairSide,
      colleagues: colleagues.map(({ name, side }) => {
        const account = findAccount(name, members);
        return account ? { account, side } : { name, side };
      }),
      // The service makes its key when the setup is locked.
      key_holders: keyHolders.value === 'service' ? ('others' as const) : keyHolders.value,
      anew: discardsKeys.value,
    };

    const named = await api.POST('/api/v1/communities/{community}/polls/{poll}/team', {
      params: { path: { community, poll }, header: key(body) },
      body,
    });
    invitations.push(...named.invitations);
    if (keyHolders.value !== 'others') rememberTrusteeLinks(poll, []);
    await trusteeFields.value?.appoint(key);
    emit('named', invitations);
  });
</script>

<template>
  <form class="card team" @submit.prevent="submit">
    <h2>{{ t(TEXTS.question) }}</h2>
    <p class="soft">{{ t(TEXTS.who) }} {{ t(TEXTS.noCompany) }}</p>
    <FormProblem :problem="problem" />
    <div class="team-members">
      <MemberCard
        v-for="(person, index) in [chair, ...colleagues]"
        :key="index"
        :name="person.name"
        :duties="listDuties(person === chair ? 'chair' : 'member', facts.poll, keyHolders)"
      >
        <template #title>
          <template v-if="person === chair">
            <h3 lang="zh-CN">{{ person.name }}</h3>
            <span class="soft">{{ t(ROLES.chair) }}</span>
          </template>
          <div v-else class="field">
            <label :for="`${id}-name-${index}`">{{ t(labelColleague(index)) }}</label>
            <input
              :id="`${id}-name-${index}`"
              v-model="person.name"
              type="text"
              :list="id"
              autocomplete="off"
              required
            />
          </div>
        </template>
        <template #side>
          <div class="team-sides" role="radiogroup" :aria-label="`${person.name} ${t(TEXTS.from)}`">
            <span class="soft">{{ t(TEXTS.from) }}</span>
            <label v-for="(label, side) in SIDES" :key="side" class="choice">
              <input v-model="person.side" type="radio" :name="`${id}-side-${index}`" :value="side" required />{{ t(label) }}
            </label>
          </div>
        </template>
        <span v-if="person === chair" class="tag good">{{ t(STATES.joined) }}</span>
        <span v-else class="soft">
          {{ t(findAccount(person.name, facts.members) ? TEXTS.hasAccount : TEXTS.getsInvitation) }}
        </span>
      </MemberCard>
    </div>
    <datalist :id="id"><option v-for="name in accounts.keys()" :key="name" :value="name" /></datalist>
    <p v-if="wrong['colleagues']" class="complaint">✗ {{ wrong['colleagues'] }}</p>
    <p v-if="isOneSided" class="panel warn" role="status">{{ t(TEXTS.oneSide) }}</p>
    <RiskNote :key-holders="keyHolders" :poll="facts.poll">
      <button v-if="!facts.poll.paper_only" type="button" class="button" @click="keyHolders = alternative.keyHolders">
        {{ t(alternative.label) }}
      </button>
    </RiskNote>
    <TrusteeFields v-if="asksForTrustees" ref="trusteeFields" :preparation="facts" :wrong="wrong" is-optional />
    <p v-if="facts.members.length > 0">{{ t(TEXTS.keepsAccount) }}</p>
    <label v-if="problem?.code === 'trustees_began' || discardsKeys" class="tick">
      <input v-model="discardsKeys" type="checkbox" />{{ t(TEXTS.discardKeys) }}
    </label>
    <div class="team-actions">
      <p class="soft">{{ t(facts.poll.meeting ? TEXTS.correctNotice : TEXTS.published) }}</p>
      <button v-if="facts.members.length > 0" type="button" class="button" @click="$emit('cancel')">
        {{ t(DESK_TEXTS.cancel) }}
      </button>
      <button type="submit" class="button main" :disabled="sending">{{ t(TEXTS.confirm) }}</button>
    </div>
  </form>
</template>
