<script setup lang="ts">
/** The form for the minutes: who attended, and who voted for each resolution. Verdicts update as boxes are ticked. */
import { computed } from 'vue';
import { useRouter } from 'vue-router';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import { linkTo } from '../link.ts';
import { labelled, W } from '../words.ts';
import { loadWork } from '../work.ts';
import { computeVerdict, type Meeting } from './meeting.ts';
import { toUpdateParams } from './requests.ts';
import './meetings.css';
import QuorumNote from './QuorumNote.vue';
import { describeVoteCount, describeAttendance, resolutionLabel, T, VERDICTS, addVoteLabel } from './words.ts';

const { community, meeting } = defineProps<{ community: string; meeting: Meeting }>();
const router = useRouter();
const meetingLink = linkTo(`meetings/${meeting.id}`, community);
const toIds = (members: Meeting['members']): string[] => members.map(({ id }) => id);
const { fields, clear } = useDraft(`minutes/${meeting.id}/${meeting.version}`, {
  present: toIds(meeting.members.filter(({ present: presentMembers }) => presentMembers)),
  guests: meeting.guests,
  /** `item` is the agenda item that the vote was created from. */
  resolutions: meeting.resolutions.map(({ text, agreed }) => ({ item: text, text, agreed })),
});

const presentMembers = computed(() => meeting.members.filter(({ id }) => fields.present.includes(id)));
/** Removes the votes of members who are no longer ticked as present. */
const filterPresent = (ids: readonly string[]): string[] => toIds(presentMembers.value).filter((id) => ids.includes(id));
const previewVerdict = (agreed: readonly string[]): (typeof VERDICTS)['passed'] =>
  VERDICTS[computeVerdict(meeting.needed, presentMembers.value.length, filterPresent(agreed).length)];
const itemsWithoutVote = computed(() => meeting.agenda.filter((item) => fields.resolutions.every((resolution) => resolution.item !== item)));
// The text starts empty: an agenda item only names a topic, such as a leak, and does not say what was decided.
const addVote = (item: string): void => void fields.resolutions.push({ item, text: '', agreed: [] });

const { sending, problem, wrong, send } = useForm();
const save = (): Promise<void> =>
  send(async () => {
    const resolutions = fields.resolutions.map(({ text, agreed }) => ({ text, agreed: filterPresent(agreed) }));
    const body = { present: toIds(presentMembers.value), guests: fields.guests, resolutions };
    await api.PUT('/api/v1/communities/{community}/meetings/{meeting}/minutes', { params: toUpdateParams(community, meeting), body });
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
      <legend>{{ say(T.membersPresent) }}</legend>
      <p class="hint">{{ say(T.noProxy) }}</p>
      <label v-for="{ id, name } in meeting.members" :key="id" class="choice"
        ><input v-model="fields.present" type="checkbox" :value="id" /><span>{{ name }}</span></label
      >
      <p>
        <button type="button" class="small-button" @click="fields.present = toIds(meeting.members)">{{ say(T.allCame) }}</button>
        <b role="status">{{ say(describeAttendance(presentMembers.length, meeting.needed.present)) }}</b>
      </p>
    </fieldset>
    <TextField v-model="fields.guests" :label="say(T.guests)" :hint="say(T.guestsHint)" optional :wrong="wrong['guests']" />

    <h2>{{ say(T.votes) }}</h2>
    <p class="panel">{{ say(T.powersNote) }}</p>
    <div v-for="(resolution, index) in fields.resolutions" :key="index" class="resolution">
      <p v-if="meeting.agenda.includes(resolution.item)" class="soft">{{ say(labelled(T.agenda, resolution.item)) }}</p>
      <TextField
        v-model="resolution.text"
        :label="say(resolutionLabel(index + 1))"
        :hint="say(T.resolutionHint)"
        :lines="2"
        :most="500"
        :wrong="wrong[`resolutions/${index}/text`]"
      />
      <fieldset class="field inline">
        <legend>{{ say(T.membersWhoAgreed) }}</legend>
        <p v-if="presentMembers.length === 0" class="hint">{{ say(T.tickPresentFirst) }}</p>
        <label v-for="{ id, name } in presentMembers" :key="id" class="choice"
          ><input v-model="resolution.agreed" type="checkbox" :value="id" /><span>{{ name }}</span></label
        >
      </fieldset>
      <p role="status">
        <span class="tag" :class="previewVerdict(resolution.agreed).tone">{{ say(previewVerdict(resolution.agreed).name) }}</span>
        {{ say(describeVoteCount(filterPresent(resolution.agreed).length, meeting.needed.agreed)) }}
      </p>
      <button type="button" class="small-button" @click="resolution.agreed = toIds(presentMembers)">{{ say(T.allAgreed) }}</button>
      <button type="button" class="small-button" @click="fields.resolutions.splice(index, 1)">{{ say(T.removeVote) }}</button>
    </div>
    <p class="hint">{{ say(T.votesHint) }}</p>
    <p>
      <button v-for="item in itemsWithoutVote" :key="item" type="button" class="small-button" @click="addVote(item)">+ {{ say(addVoteLabel(item)) }}</button>
      <button type="button" class="small-button" @click="addVote('')">+ {{ say(T.otherVote) }}</button>
    </p>
    <FormProblem :problem="problem" />
    <div class="actions">
      <button class="button main" :disabled="sending">{{ say(T.saveMinutes) }}</button>
      <RouterLink class="button" :to="meetingLink" @click="clear">{{ say(W.cancel) }}</RouterLink>
    </div>
  </form>
</template>
