<script setup lang="ts">
/**
 * Confirms a newly recorded nomination with its number, the next step and a printable receipt for the nominee. The
 * receipt's QR code is shown only once.
 */
import { computed, ref, shallowRef } from 'vue';
import type { Said } from '../../audit/said.ts';
import { asRefused } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import SheetHead from '../../base/parts/SheetHead.vue';
import QrCode from '../../base/QrCode.vue';
import { hasPublicAddress, hasSms } from '../../base/service.ts';
import PhotoPick from '../../public/parts/PhotoPick.vue';
import { COLON } from '../words.ts';
import { usePlace } from '../work.ts';
import { T } from './form-words.ts';
import { linkToNomination } from './nominations.ts';
import type { RecordedNomination } from './paper.ts';
import { sendPhoto } from './requests.ts';
import { T as W } from './words.ts';

const props = defineProps<{ community: string; poll: string; made: RecordedNomination }>();
defineEmits<{ another: [] }>();
const { community: currentCommunity } = usePlace();
const link = computed(
  () =>
    `${location.origin}/p/${props.poll}#/nominate/${encodeURIComponent(`${props.made.number}.${props.made.secret}`)}`,
);
const needsConsent = computed(() => !props.made.agreed || props.made.consentProblem !== '');
const instructions = computed<Said>(() => {
  if (needsConsent.value) return hasSms() && hasPublicAddress() ? T.noteAsk : T.noteAskOnPaper;
  return hasPublicAddress() ? T.noteWhy : T.noteOnPaper;
});

const problem = shallowRef(props.made.photoProblem);
const isUploading = ref(false);
async function retryPhotoUpload(photo: File): Promise<void> {
  isUploading.value = true;
  try {
    const { community, poll, made } = props;
    await sendPhoto({ community, poll, nomination: made.id }, made.version, photo);
    problem.value = '';
  } catch (reason) {
    problem.value = asRefused(reason).message;
  } finally {
    isUploading.value = false;
  }
}

const print = (): void => window.print();
</script>

<template>
  <div class="made">
    <h1>✓ {{ say(T.made) }}{{ say(COLON) }}<span lang="zh-CN">{{ made.name }}</span></h1>
    <p>{{ say(T.onPaper) }}{{ say(COLON) }}<strong class="large-number">{{ made.number }}</strong></p>
    <p v-if="made.consentProblem" class="panel bad" role="alert">{{ say(T.signFailed) }}{{ made.consentProblem }}</p>
    <div v-if="problem" class="panel bad" role="alert">
      <p>{{ say(T.photoFailed) }}{{ problem }}</p>
      <PhotoPick camera="environment" :busy="isUploading" @picked="retryPhotoUpload" />
    </div>
    <p>{{ say(needsConsent ? T.thenAsk : T.then) }}</p>
    <section class="card nominee-note">
      <SheetHead class="brief" :issuer="currentCommunity?.name ?? ''" />
      <h2>{{ say(T.note) }}{{ say(COLON) }}<span lang="zh-CN">{{ made.name }}</span></h2>
      <div class="person">
        <QrCode v-if="hasPublicAddress()" :text="link" :label="say(T.note)" />
        <div>
          <p>{{ say(instructions) }}</p>
          <p>{{ say(T.noteNumber) }}{{ say(COLON) }}<strong>{{ made.number }}</strong></p>
        </div>
      </div>
    </section>
    <div class="actions">
      <button type="button" class="button main" @click="print">{{ say(T.print) }}</button>
      <button type="button" class="button" @click="$emit('another')">{{ say(T.another) }}</button>
      <RouterLink class="button" :to="linkToNomination(props, made.id)">{{ say(T.toOne) }}</RouterLink>
      <small>{{ say(W.looks) }}</small>
    </div>
  </div>
</template>
