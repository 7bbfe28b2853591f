<script setup lang="ts">
/** Lets the chair appoint the team of three, then shows who has joined. */
import { computed, reactive, ref } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import { useCommunity } from '../parts/place.ts';
import { useRepeat } from '../repeat.ts';
import { session } from '../session.ts';
import NextTaskLink from '../today/NextTaskLink.vue';
import { ROLES } from '../words.ts';
import { loadWork } from '../work.ts';
import { listDuties } from './duties.ts';
import InvitationPart from './InvitationPart.vue';
import MemberCard from './MemberCard.vue';
import RiskNote from './RiskNote.vue';
import { findKeyHolders, readTeamFacts, type Member } from './team.ts';
import TeamForm from './TeamForm.vue';
import TellerQuota from './TellerQuota.vue';
import { SIDES, STATES, TEXTS } from './words.ts';
import './team.css';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const { isChair } = useCommunity();
const teamQuery = useQuery(() => readTeamFacts(community, poll));

const members = computed(() => teamQuery.value?.members ?? []);
const mayChange = computed(() => {
  const { opening, poll: details } = teamQuery.value ?? {};
  if (!isChair.value || details?.state === 'cancelled') return false;
  return !opening || (opening.service_key === true && details?.state === 'announced');
});
const isChanging = ref(false);
/** Invitation links by team position. The service returns each link only once. */
const links = reactive(new Map<number, string>());

const roleOf = (member: Member): 'chair' | 'member' => (member.place === 1 ? 'chair' : 'member');
const refresh = (): Promise<unknown> => Promise.all([teamQuery.again(), loadWork()]);
useRepeat(() => members.value.some(({ state }) => state === 'invited'), refresh);

async function showInvitations(invitations: readonly Schema<'TeamInvitation'>[]): Promise<void> {
  for (const invitation of invitations) links.set(invitation.place, invitation.link);
  await refresh();
  isChanging.value = false;
}

const [renewInvitation, { sending, problem }] = useAction(async (member: Member) => {
  const params = { path: { community, poll, place: member.place } };
  const { link } = await api.POST('/api/v1/communities/{community}/polls/{poll}/team/{place}/invitation', { params });
  links.set(member.place, link);
});
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <AskedPart v-slot="{ value: facts }" :asked="teamQuery">
    <TellerQuota :community="community" :poll="poll" />
    <TeamForm
      v-if="mayChange && (isChanging || members.length === 0)"
      :facts="facts"
      @named="showInvitations"
      @cancel="isChanging = false"
    />
    <p v-else-if="members.length === 0" class="panel">{{ t(TEXTS.noTeam) }}</p>
    <section v-else class="card team">
      <h2>{{ t(TEXTS.named) }}</h2>
      <FormProblem :problem="problem" />
      <div class="team-members">
        <MemberCard
          v-for="member in members"
          :key="member.place"
          :name="member.name"
          :duties="listDuties(roleOf(member), facts.poll, findKeyHolders(facts))"
        >
          <template #title>
            <h3 lang="zh-CN">{{ member.name }}</h3>
            <span class="soft">{{ t(ROLES[roleOf(member)]) }} · {{ t(SIDES[member.side]) }}</span>
          </template>
          <span class="tag" :class="member.state === 'joined' ? 'good' : 'warn'">{{ t(STATES[member.state]) }}</span>
          <template v-if="isChair && member.state === 'invited'">
            <InvitationPart v-if="links.has(member.place)" :name="member.name" :link="links.get(member.place) ?? ''" />
            <button v-else type="button" class="small-button" :disabled="sending" @click="renewInvitation(member)">
              {{ t(TEXTS.showInvitation) }}
            </button>
          </template>
          <RouterLink
            v-else-if="
              member.is_trustee &&
              findKeyHolders(facts) !== 'service' &&
              member.account === session.me?.id &&
              facts.poll.state !== 'draft'
            "
            class="small-button"
            :to="linkTo('team/key', community, poll)"
          >
            {{ t(TEXTS.myKey) }}
          </RouterLink>
        </MemberCard>
      </div>
      <RiskNote :key-holders="findKeyHolders(facts)" :poll="facts.poll" />
      <div v-if="isChair" class="team-actions">
        <p><RouterLink :to="linkTo('staff', community, poll)">{{ t(TEXTS.more) }}</RouterLink></p>
        <button v-if="mayChange" type="button" class="button" @click="isChanging = true">{{ t(TEXTS.change) }}</button>
        <NextTaskLink :poll="poll" />
      </div>
    </section>
  </AskedPart>
</template>
