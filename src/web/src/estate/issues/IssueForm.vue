<script setup lang="ts">
/** Raises an issue, or objects to a list. The text goes first, so that a photo that fails on a weak signal loses nothing. */
import { Check } from 'lucide';
import { nextTick, onBeforeUnmount, reactive, ref, shallowRef, useTemplateRef } from 'vue';
import { fetchJson } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { keepDraft } from '../../base/draft.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import PrivacyNote from '../../base/parts/PrivacyNote.vue';
import { emptyStatement, readStatement } from '../../public/objections/statement.ts';
import StatementFields from '../../public/objections/StatementFields.vue';
import { W } from '../../public/objections/words.ts';
import { prepared } from '../../public/parts/photo.ts';
import PhotoPick from '../../public/parts/PhotoPick.vue';
import { recallOwner } from '../lists/owner.ts';
import type { Detail } from './issue.ts';
import { keepOwn } from './own.ts';
import ShareTicks from './ShareTicks.vue';
import { ISSUE_FORM, OBJECTION_FORM, T } from './words.ts';
import './issues.css';

const MAX_PHOTOS = 3;

const { community, list = '' } = defineProps<{ community: string; list?: string }>();
const path = `communities/${community}/issues` as const;
const words = list ? OBJECTION_FORM : ISSUE_FORM;
// Who objects has often just voted, and said who they are for that.
const { name, room } = recallOwner();
const statement = reactive({ ...emptyStatement(), name, room });
const forget = keepDraft(`issue${list}`, statement);
const shares = ref<Detail[]>([]);
const { sending, problem, wrong, key, send } = useForm();

/** Those that are still to be sent. */
const photos = shallowRef<readonly { file: File; address: string }[]>([]);
const addPhoto = (file: File): void => void (photos.value = [...photos.value, { file, address: URL.createObjectURL(file) }]);
function dropPhoto(address: string): void {
  URL.revokeObjectURL(address);
  photos.value = photos.value.filter((photo) => photo.address !== address);
}
onBeforeUnmount(() => photos.value.forEach(({ address }) => dropPhoto(address)));

const raised = shallowRef<Schema<'RaisedIssue'>>();
async function raise(): Promise<Schema<'RaisedIssue'>> {
  const body: Schema<'IssueBody'> = { ...readStatement(statement), shares: shares.value, ...(list && { list }) };
  const made = await fetchJson(path, { body, headers: key(body) });
  forget();
  keepOwn(community, made.number);
  raised.value = made;
  window.scrollTo(0, 0);
  return made;
}

const submit = (): Promise<void> =>
  send(async () => {
    const { number, secret } = raised.value ?? (await raise());
    for (const { file, address } of photos.value) {
      await fetchJson(`${path}/${number}/photos`, { file: await prepared(file), headers: { 'Yepiao-Secret': secret }, patience: 120_000 });
      dropPhoto(address);
    }
  });

const isReminded = ref(false);
const reminder = useTemplateRef<HTMLElement>('reminder');
/** The button is always in sight and the ticks are not, so whoever has ticked nothing is shown them once. */
async function remindOrSubmit(): Promise<void> {
  if (list || shares.value.length > 0 || isReminded.value) return submit();
  isReminded.value = true;
  await nextTick();
  reminder.value?.scrollIntoView({ block: 'center' });
}
</script>

<template>
  <h1 tabindex="-1">{{ say(words.heading) }}</h1>
  <div v-if="raised" class="card" role="status">
    <div class="row lead"><span class="tile solid"><AppIcon :icon="Check" /></span><h2 class="grow">{{ say(W.taken) }}</h2></div>
    <p>{{ say(W.takenNumber) }} <b>{{ raised.number }}</b></p>
    <p>{{ say(T.receivedNext) }}</p>
    <p v-if="!list"><b>{{ say(T.urgent) }}</b></p>
    <p v-if="sending">{{ say(T.sendingPhotos) }}</p>
    <template v-else>
      <template v-if="photos.length > 0">
        <p class="panel warn">{{ say(T.photosLeft) }} {{ problem?.message }}</p>
        <button type="button" class="button" @click="submit">{{ say(T.photosAgain) }}</button>
      </template>
      <a class="button" :href="`#/issues/${raised.number}`">{{ say(T.follow) }}</a>
    </template>
  </div>
  <template v-else>
    <p class="small">{{ say(words.readers) }}</p>
    <form class="task" @submit.prevent="remindOrSubmit">
      <StatementFields :model-value="statement" :words="words" :wrong="wrong" is-own />
      <fieldset class="field">
        <legend>{{ say(T.photos) }}</legend>
        <p class="hint">{{ say(T.photosHint) }}</p>
        <ul class="issue-photos">
          <li v-for="({ address }, index) in photos" :key="address">
            <img :src="address" :alt="`${say(T.photo)} ${index + 1}`" />
            <button type="button" class="quiet" @click="dropPhoto(address)">{{ say(T.removePhoto) }}</button>
          </li>
        </ul>
        <PhotoPick v-if="photos.length < MAX_PHOTOS" camera="environment" @picked="addPhoto" />
      </fieldset>
      <ShareTicks v-if="!list" v-model="shares" />
      <p v-if="isReminded" ref="reminder" class="panel warn" role="alert">{{ say(T.sharesReminder) }}</p>
      <PrivacyNote />
      <FormProblem :problem="problem" />
      <div class="foot"><button type="submit" class="button main" :disabled="sending">{{ say(sending ? W.sending : T.send) }}</button></div>
    </form>
  </template>
</template>
