<script setup lang="ts">
/**
 * The form for a new issue, or for an objection to a consultation. It sends the text before the photos, so a failed
 * upload does not lose the text.
 */
import { Check } from 'lucide';
import { nextTick, onBeforeUnmount, reactive, ref, shallowRef, useTemplateRef } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import PrivacyNote from '../../base/parts/PrivacyNote.vue';
import UploadQueueNote from '../../base/parts/UploadQueueNote.vue';
import type { Schema } from '../../base/query.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { toUpload } from '../../base/upload-queue.ts';
import { t } from '../../i18n/index.ts';
import { beginStatement, describeWhatFollows, sendAs, useSender } from '../../public/objections/sender.ts';
import StatementFields from '../../public/objections/StatementFields.vue';
import { W as OBJECTION_TEXTS } from '../../public/objections/words.ts';
import { useFileChoice } from '../../public/parts/file-choice.ts';
import PhotoPick from '../../public/parts/PhotoPick.vue';
import { uploadEach } from '../../public/parts/upload-each.ts';
import type { PersonalDetail } from './issue.ts';
import { rememberMyIssue } from './my-issues.ts';
import SharedDetailsField from './SharedDetailsField.vue';
import { ISSUE_FORM, OBJECTION_FORM, OWN, TEXTS } from './words.ts';
import './issues.css';

const MAX_PHOTOS = 3;

const { community, list = '' } = defineProps<{ community: string; list?: string }>();
const path = `communities/${community}/issues` as const;
const words = list ? OBJECTION_FORM : ISSUE_FORM;
const sender = useSender(community);
const statement = reactive(beginStatement(community));
const clearDraft = keepDraft(`issue${list}`, statement);
const sharedDetails = ref<PersonalDetail[]>([]);
const { sending, problem, wrong, key, send } = useForm();

/** The photos that are not uploaded yet. */
const photos = shallowRef<readonly { file: Blob; url: string }[]>([]);
const { isChecking, complaint, choose } = useFileChoice('photos');
const addPhoto = (picked: File): Promise<void> =>
  choose(picked, (file) => (photos.value = [...photos.value, { file, url: URL.createObjectURL(file) }]));
function removePhoto(url: string): void {
  URL.revokeObjectURL(url);
  photos.value = photos.value.filter((photo) => photo.url !== url);
}
onBeforeUnmount(() => photos.value.forEach(({ url }) => removePhoto(url)));

const heading = useTemplateRef<HTMLElement>('heading');
const createdIssue = shallowRef<Schema<'RaisedIssue'>>();
async function createIssue(): Promise<Schema<'RaisedIssue'>> {
  const created = await sender.send(statement, (written, headers) => {
    const body: Schema<'IssueBody'> = { ...written, shares: sharedDetails.value, ...(list && { list }) };
    return fetchJson(path, { body, headers: { ...headers, ...key(body) } });
  });

  clearDraft();
  // Do not store a signed-in owner's issue, since the phone may be borrowed. They can find it by signing in.
  if (!sender.owner) rememberMyIssue(community, created.number, created.secret);
  createdIssue.value = created;

  // Move the focus, because the submit button is about to disappear.
  heading.value?.focus({ preventScroll: true });
  window.scrollTo(0, 0);
  return created;
}

const submit = (): Promise<void> =>
  send(async () => {
    const { number, secret } = createdIssue.value ?? (await createIssue());
    const { reason } = await uploadEach(photos.value, async ({ file, url }) => {
      await fetchJson(`${path}/${number}/photos`, { ...toUpload(file), headers: { 'Yepiao-Secret': secret } });
      removePhoto(url);
    });
    if (reason) throw reason;
  });

const isReminderShown = ref(false);
const reminder = useTemplateRef<HTMLElement>('reminder');
/**
 * The submit button is always visible, but the checkboxes may not be. If none is ticked, the first press scrolls to a
 * reminder instead.
 */
async function remindOrSubmit(): Promise<void> {
  if (list || sharedDetails.value.length > 0 || isReminderShown.value) return submit();

  isReminderShown.value = true;
  await nextTick();
  // Scroll only to the end of the form, so that the button stays under the user's finger.
  const form = reminder.value?.closest('form');
  if (form) scrollBy(0, form.getBoundingClientRect().bottom - innerHeight);
}
</script>

<template>
  <h1 ref="heading" tabindex="-1">{{ t(words.heading) }}</h1>
  <p v-if="!list" class="panel warn small">{{ t(TEXTS.urgentHint) }}</p>
  <div v-if="createdIssue" class="card" role="status">
    <div class="row lead">
      <span class="tile solid"><AppIcon :icon="Check" /></span>
      <h2 class="grow">{{ t(OBJECTION_TEXTS.taken) }}</h2>
    </div>
    <p>{{ t(OBJECTION_TEXTS.takenNumber) }} <b>{{ createdIssue.number }}</b></p>
    <p>{{ t(describeWhatFollows('issue', sender, statement)) }}</p>
    <template v-if="sending">
      <p>{{ t(TEXTS.sendingPhotos) }}</p>
      <UploadQueueNote />
    </template>
    <template v-else>
      <template v-if="photos.length > 0">
        <p class="panel warn">{{ t(TEXTS.photoFailed) }} {{ problem?.message }}</p>
        <button type="button" class="button" @click="submit">{{ t(TEXTS.retryPhotos) }}</button>
      </template>
      <a class="button" :href="`#/issues/${createdIssue.number}`">{{ t(TEXTS.seeProgress) }}</a>
    </template>
    <!-- The text is not stored on the device, which may be borrowed and could not be erased remotely. -->
    <template v-if="!sender.owner">
      <p v-if="hasPublicAddress()" class="small">{{ t(OWN.keepWords) }}</p>
      <p class="panel small text" lang="zh-CN">{{ statement.text }}</p>
    </template>
  </div>
  <template v-else>
    <p class="small">{{ t(words.readers) }}</p>
    <form class="task" @submit.prevent="remindOrSubmit">
      <StatementFields :model-value="statement" :words="words" :wrong="wrong" :sender="sender" />
      <fieldset class="field">
        <legend>{{ t(TEXTS.photos) }}</legend>
        <p class="hint">{{ t(TEXTS.photosHint) }}</p>
        <ul class="issue-photos">
          <li v-for="({ url }, index) in photos" :key="url">
            <img :src="url" :alt="`${t(TEXTS.photo)} ${index + 1}`" />
            <button type="button" class="quiet" @click="removePhoto(url)">{{ t(TEXTS.removePhoto) }}</button>
          </li>
        </ul>
        <p v-if="complaint" class="panel bad" role="alert">{{ t(complaint) }}</p>
        <PhotoPick v-if="photos.length < MAX_PHOTOS" camera="environment" @picked="addPhoto" />
      </fieldset>
      <SharedDetailsField v-if="!list" v-model="sharedDetails" />
      <p v-if="isReminderShown" ref="reminder" class="panel warn" role="alert">{{ t(TEXTS.sharedDetailsReminder) }}</p>
      <PrivacyNote />
      <FormProblem :problem="problem" />
      <div class="foot">
        <button type="submit" class="button main" :disabled="sending || isChecking">
          {{ t(sending ? OBJECTION_TEXTS.sending : sender.owner ? sendAs(sender.owner.name) : TEXTS.sendIssue) }}
        </button>
      </div>
    </form>
  </template>
</template>
