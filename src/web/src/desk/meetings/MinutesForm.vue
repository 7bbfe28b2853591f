<script setup lang="ts">
/** Who came, and who agreed to what. The verdicts show while somebody ticks. */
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
import { decide, type Meeting } from './meeting.ts';
import { toParams } from './requests.ts';
import './meetings.css';
import NeededNote from './NeededNote.vue';
import { countAgreed, countPresent, nameResolution, T, VERDICTS, voteOn } from './words.ts';

const { community, meeting } = defineProps<{ community: string; meeting: Meeting }>();
const router = useRouter();
const back = linkTo(`meetings/${meeting.id}`, community);
const toIds = (members: Meeting['members']): string[] => members.map(({ id }) => id);
const { fields, clear } = useDraft(`minutes/${meeting.id}/${meeting.version}`, {
  present: toIds(meeting.members.filter(({ present }) => present)),
  guests: meeting.guests,
  /** `item` is the item of the agenda that a vote began from. */
  resolutions: meeting.resolutions.map(({ text, agreed }) => ({ item: text, text, agreed })),
});

const present = computed(() => meeting.members.filter(({ id }) => fields.present.includes(id)));
/** Whoever is no longer ticked as present has agreed to nothing. */
const keepPresent = (ids: readonly string[]): string[] => toIds(present.value).filter((id) => ids.includes(id));
const judge = (agreed: readonly string[]): (typeof VERDICTS)['passed'] => VERDICTS[decide(meeting.needed, present.value.length, keepPresent(agreed).length)];
const unvoted = computed(() => meeting.agenda.filter((item) => fields.resolutions.every((resolution) => resolution.item !== item)));
// An item names a subject, such as a leak; as a resolution it would say nothing.
const addVote = (item: string): void => void fields.resolutions.push({ item, text: '', agreed: [] });

const { sending, problem, wrong, send } = useForm();
const save = (): Promise<void> =>
  send(async () => {
    const resolutions = fields.resolutions.map(({ text, agreed }) => ({ text, agreed: keepPresent(agreed) }));
    const body = { present: toIds(present.value), guests: fields.guests, resolutions };
    await api.PUT('/api/v1/communities/{community}/meetings/{meeting}/minutes', { params: toParams(community, meeting), body });
    clear();
    await router.replace(back);
    await loadWork();
  });
</script>

<template>
  <form class="card meeting-form" @submit.prevent="save">
    <h2 lang="zh-CN">{{ meeting.title }}</h2>
    <NeededNote :meeting="meeting" />
    <fieldset class="field inline">
      <legend>{{ say(T.present) }}</legend>
      <p class="hint">{{ say(T.noProxy) }}</p>
      <label v-for="{ id, name } in meeting.members" :key="id" class="choice"><input v-model="fields.present" type="checkbox" :value="id" /><span>{{ name }}</span></label>
      <p>
        <button type="button" class="small-button" @click="fields.present = toIds(meeting.members)">{{ say(T.allCame) }}</button>
        <b role="status">{{ say(countPresent(present.length, meeting.needed.present)) }}</b>
      </p>
    </fieldset>
    <TextField v-model="fields.guests" :label="say(T.guests)" :hint="say(T.guestsHint)" optional :wrong="wrong['guests']" />

    <h2>{{ say(T.votes) }}</h2>
    <p class="panel">{{ say(T.powers) }}</p>
    <div v-for="(resolution, index) in fields.resolutions" :key="index" class="resolution">
      <p v-if="meeting.agenda.includes(resolution.item)" class="soft">{{ say(labelled(T.agenda, resolution.item)) }}</p>
      <TextField v-model="resolution.text" :label="say(nameResolution(index + 1))" :hint="say(T.resolutionHint)" :lines="2" :most="500" :wrong="wrong[`resolutions/${index}/text`]" />
      <fieldset class="field inline">
        <legend>{{ say(T.agreed) }}</legend>
        <p v-if="present.length === 0" class="hint">{{ say(T.tickPresentFirst) }}</p>
        <label v-for="{ id, name } in present" :key="id" class="choice"><input v-model="resolution.agreed" type="checkbox" :value="id" /><span>{{ name }}</span></label>
      </fieldset>
      <p role="status">
        <span class="tag" :class="judge(resolution.agreed).tone">{{ say(judge(resolution.agreed).name) }}</span>
        {{ say(countAgreed(keepPresent(resolution.agreed).length, meeting.needed.agreed)) }}
      </p>
      <button type="button" class="small-button" @click="resolution.agreed = toIds(present)">{{ say(T.allAgreed) }}</button>
      <button type="button" class="small-button" @click="fields.resolutions.splice(index, 1)">{{ say(T.removeVote) }}</button>
    </div>
    <p class="hint">{{ say(T.votesHint) }}</p>
    <p>
      <button v-for="item in unvoted" :key="item" type="button" class="small-button" @click="addVote(item)">+ {{ say(voteOn(item)) }}</button>
      <button type="button" class="small-button" @click="addVote('')">+ {{ say(T.other) }}</button>
    </p>
    <FormProblem :problem="problem" />
    <div class="actions">
      <button class="button main" :disabled="sending">{{ say(T.saveMinutes) }}</button>
      <RouterLink class="button" :to="back" @click="clear">{{ say(W.cancel) }}</RouterLink>
    </div>
  </form>
</template>
