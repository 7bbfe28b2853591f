<script setup lang="ts">
/** The form for a meeting's attendance, discussion and votes. The outcomes update as the user ticks boxes. */
import { computed } from 'vue';
import { useRouter } from 'vue-router';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import LawCitation from '../parts/LawCitation.vue';
import { linkTo } from '../link.ts';
import { DESK_TEXTS, labelled } from '../words.ts';
import { loadWork } from '../work.ts';
import {
  adjustToAttendance,
  computeVerdict,
  suggestsOwnersMatter,
  type Answer,
  type Meeting,
  type Resolution,
} from './meeting.ts';
import { toUpdateParams } from './requests.ts';
import './meetings.css';
import QuorumNote from './QuorumNote.vue';
import {
  ANSWERS,
  describeAttendance,
  describeDepartedMember,
  describeVerdict,
  describeVoteCount,
  resolutionLabel,
  TEXTS,
  type VerdictTag,
} from './words.ts';

interface Vote {
  /** The agenda item that the vote was created from. */
  item: string;
  text: string;
  /** Each member's vote, keyed by member ID. */
  answers: Partial<Record<string, Answer>>;
  /** Unset until the user chooses. Until then, the answer is suggested from the resolution's text. */
  isOwnersMatter?: boolean;
}

const { community, meeting } = defineProps<{ community: string; meeting: Meeting }>();
const router = useRouter();
const meetingLink = linkTo(`meetings/${meeting.id}`, community);
const toIds = (members: Meeting['members']): string[] => members.map(({ id }) => id);
const ANSWER_ORDER: readonly Answer[] = ['agreed', 'opposed', 'abstained'];
const assignAnswerToMembers = (ids: readonly string[], answer: Answer): Vote['answers'] =>
  Object.fromEntries(ids.map((id) => [id, answer]));
const toVote = ({ text, agreed, opposed = [], owners_matter: isOwnersMatter }: Resolution): Vote => ({
  item: text,
  text,
  answers: { ...assignAnswerToMembers(agreed, 'agreed'), ...assignAnswerToMembers(opposed, 'opposed') },
  isOwnersMatter,
});

const { fields, clear } = useDraft(`meeting-minutes/${meeting.id}/${meeting.version}`, {
  present: toIds(meeting.members.filter(({ present }) => present)),
  guests: meeting.guests,
  discussion: meeting.discussion,
  resolutions: meeting.resolutions.map(toVote),
});

const formerMembers = computed(() => meeting.members.filter(({ left_on: leftOn }) => leftOn !== undefined));
const presentMembers = computed(() => meeting.members.filter(({ id }) => fields.present.includes(id)));
/**
 * Former members are listed only while they are ticked, which happens if the minutes predate the record of their
 * departure.
 */
const eligibleMembers = computed(() =>
  meeting.members.filter((member) => !formerMembers.value.includes(member) || presentMembers.value.includes(member)),
);
const voters = computed(() => (meeting.needed.absent_votes ? eligibleMembers.value : presentMembers.value));
const needed = computed(() => adjustToAttendance(meeting.needed, presentMembers.value.length));

/** Omits the votes of members who are not ticked as present, unless local rules allow absent members to vote. */
const listVoters = ({ answers }: Vote, answer: Answer): string[] =>
  toIds(voters.value).filter((id) => answers[id] === answer);
const isSuggested = ({ text }: Vote): boolean => suggestsOwnersMatter(meeting.owners_matter_cues, text);
const isForOwners = (vote: Vote): boolean => vote.isOwnersMatter ?? isSuggested(vote);
const previewVerdict = (vote: Vote): VerdictTag =>
  describeVerdict(
    computeVerdict(needed.value, presentMembers.value.length, listVoters(vote, 'agreed').length),
    isForOwners(vote),
  );

const itemsWithoutVote = computed(() =>
  meeting.agenda.filter((item) => fields.resolutions.every((resolution) => resolution.item !== item)),
);
// The text starts empty: an agenda item only names a topic, such as a leak, and does not say what was decided.
const addVote = (item: string): void => void fields.resolutions.push({ item, text: '', answers: {} });

const [save, { sending, problem, wrong }] = useAction(async () => {
  const resolutions = fields.resolutions.map((vote) => ({
    text: vote.text,
    agreed: listVoters(vote, 'agreed'),
    opposed: listVoters(vote, 'opposed'),
    owners_matter: isForOwners(vote),
  }));
  const body = {
    present: toIds(presentMembers.value),
    guests: fields.guests,
    discussion: fields.discussion,
    resolutions,
  };

  await api.PUT('/api/v1/communities/{community}/meetings/{meeting}/minutes', {
    params: toUpdateParams(community, meeting),
    body,
  });

  clear();
  await router.replace(meetingLink);
  await loadWork();
});
</script>

<template>
  <form class="card meeting-form" @submit.prevent="save">
    <h2 lang="zh-CN">{{ meeting.title }}</h2>
    <QuorumNote :meeting="meeting" />
    <fieldset class="field inline">
      <legend>{{ t(TEXTS.membersPresent) }}</legend>
      <p v-if="meeting.needed.absent_votes" class="hint">
        {{ t(TEXTS.absentMayVote) }}<br />
        <LawCitation :law="meeting.needed.absent_votes" />
      </p>
      <p v-else class="hint">{{ t(TEXTS.noProxy) }}</p>
      <p v-for="{ id, name } in formerMembers" :key="id" class="panel warn">{{ t(describeDepartedMember(name)) }}</p>
      <label v-for="{ id, name } in eligibleMembers" :key="id" class="choice">
        <input v-model="fields.present" type="checkbox" :value="id" />
        <span lang="zh-CN">{{ name }}</span>
      </label>
      <p>
        <button
          type="button"
          class="small-button"
          @click="fields.present = toIds(meeting.members.filter((member) => !formerMembers.includes(member)))"
        >
          {{ t(TEXTS.allCame) }}
        </button>
        <b role="status">{{ t(describeAttendance(presentMembers.length, meeting.needed.present)) }}</b>
      </p>
    </fieldset>
    <TextField
      v-model="fields.guests"
      :label="t(TEXTS.guests)"
      :hint="t(TEXTS.guestsHint)"
      optional
      :wrong="wrong['guests']"
    />
    <TextField
      v-model="fields.discussion"
      :label="t(TEXTS.optionalDiscussion)"
      :hint="t(TEXTS.discussionHint)"
      :lines="4"
      :most="4000"
      optional
      :wrong="wrong['discussion']"
    />

    <h2>{{ t(TEXTS.votes) }}</h2>
    <FoldPart :title="t(TEXTS.powers)"><p>{{ t(TEXTS.powersNote) }}</p></FoldPart>
    <div v-for="(resolution, index) in fields.resolutions" :key="index" class="resolution">
      <p v-if="meeting.agenda.includes(resolution.item)" class="soft">
        {{ t(labelled(TEXTS.agenda, resolution.item)) }}
      </p>
      <TextField
        v-model="resolution.text"
        :label="t(resolutionLabel(index + 1))"
        :hint="t(TEXTS.resolutionHint)"
        :lines="2"
        :most="500"
        :wrong="wrong[`resolutions/${index}/text`]"
      />
      <fieldset class="field inline">
        <legend>{{ t(TEXTS.whoDecides) }}</legend>
        <label v-for="answer in [false, true]" :key="String(answer)" class="choice">
          <input
            type="radio"
            :name="`decides-${index}`"
            :checked="isForOwners(resolution) === answer"
            @change="resolution.isOwnersMatter = answer"
          />
          <span>{{ t(answer ? TEXTS.ownersDecide : TEXTS.committeeDecides) }}</span>
        </label>
      </fieldset>
      <p v-if="isSuggested(resolution)" class="panel" :class="{ warn: !isForOwners(resolution) }">
        {{ t(isForOwners(resolution) ? TEXTS.ownersSuggested : TEXTS.suggestionOverruled) }}
      </p>
      <fieldset class="field">
        <legend>{{ t(TEXTS.howEachVoted) }}</legend>
        <p class="hint">{{ t(presentMembers.length === 0 ? TEXTS.tickPresentFirst : TEXTS.noAnswerAbstains) }}</p>
        <button
          type="button"
          class="small-button"
          @click="Object.assign(resolution.answers, assignAnswerToMembers(toIds(presentMembers), 'agreed'))"
        >
          {{ t(TEXTS.allAgreed) }}
        </button>
        <div v-for="{ id, name } in voters" :key="id" class="inline member-votes" role="radiogroup" :aria-label="name">
          <b>
            {{ name }}{{ fields.present.includes(id) ? '' : t(TEXTS.votesInAbsence) }}
          </b>
          <label v-for="answer in ANSWER_ORDER" :key="answer" class="choice">
            <input v-model="resolution.answers[id]" type="radio" :name="`vote-${index}-${id}`" :value="answer" />
            <span>
              {{ t(answer === 'abstained' && !fields.present.includes(id) ? TEXTS.noVoteInAbsence : ANSWERS[answer]) }}
            </span>
          </label>
        </div>
      </fieldset>
      <p role="status">
        <span class="tag" :class="previewVerdict(resolution).tone">{{ t(previewVerdict(resolution).name) }}</span>
        {{ t(describeVoteCount(listVoters(resolution, 'agreed').length, needed.agreed)) }}
      </p>
      <button type="button" class="small-button" @click="fields.resolutions.splice(index, 1)">
        {{ t(TEXTS.removeVote) }}
      </button>
    </div>
    <p class="hint">{{ t(TEXTS.votesHint) }}</p>
    <p>
      <button v-for="item in itemsWithoutVote" :key="item" type="button" class="small-button" @click="addVote(item)">
        <span>+ {{ t(TEXTS.voteOn) }}<span lang="zh-CN">{{ item }}</span>
        </span>
      </button>
      <button type="button" class="small-button" @click="addVote('')">+ {{ t(TEXTS.otherVote) }}</button>
    </p>
    <FormProblem :problem="problem" />
    <div class="actions">
      <button class="button main" :disabled="sending">{{ t(TEXTS.saveMinutes) }}</button>
      <RouterLink class="button" :to="meetingLink" @click="clear">{{ t(DESK_TEXTS.cancel) }}</RouterLink>
    </div>
  </form>
</template>
