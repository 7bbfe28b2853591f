<script setup lang="ts">
/** Shows the status and documents of the user's registration or phone change. The slot appears below the status. */
import { computed, ref, shallowRef } from 'vue';
import { said } from '../../audit/said.ts';
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { groupedSerial, moment, room, size } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { toAddress } from '../../base/identity/identity.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { hasSms } from '../../base/service.ts';
import { isNotifiedBySms } from '../../base/sms-promise.ts';
import { dropSecondTap } from '../../vote/taps.ts';
import FormReceipt from '../parts/FormReceipt.vue';
import { withSecret, type Kept } from '../parts/kept.ts';
import { prepared } from '../parts/photo.ts';
import PhotoPick from '../parts/PhotoPick.vue';
import './claims.css';
import { attachFile, attachPhotos } from './claims.ts';
import FocusedHeading from './FocusedHeading.vue';
import { toCardRow } from './thing.ts';
import { REASONS, SECOND_REVIEWS, W } from './words.ts';

const { kept, unsent } = defineProps<{
  kept: Kept;
  /** The community's id, if a receipt is to be shown. */
  receiptScope?: string | undefined;
  /** Photos that were selected in the form but failed to upload. */
  unsent?: readonly File[];
  /** A link for finding the request again by SMS code. Omitted if the user does not need it. */
  findLink?: string | undefined;
  /**
   * A link for verifying the request's phone number, needed in My Home because an owner token cannot delete anything.
   */
  eraseLink?: string | undefined;
}>();
defineEmits<{ again: [] }>();

const headers = withSecret(kept);
const route = `claims/${encodeURIComponent(kept.number)}` as const;
const asked = ask(() => fetchJson(route, { headers, fresh: true }));
const { sending, problem, send } = useForm();
const isConfirming = ref(false);
const isWithdrawn = ref(false);
const isGone = computed(() => isWithdrawn.value || asked.value?.state === 'withdrawn');
const thing = computed(() => asked.value && toCardRow(asked.value));
const heading = computed(() => {
  if (!asked.value || !thing.value) return W.findHeading;
  if (asked.value.state !== 'open') return thing.value.title;
  return asked.value.is_phone_change ? W.phoneTaken : W.taken;
});

const unsentPhotos = shallowRef(unsent ?? []);
/** The number of new photos. Each replaces a failed upload, but the page cannot tell which one. */
const addedCount = ref(0);
const retryForm = useForm();
const retry = (): Promise<void> =>
  retryForm.send(async () => {
    const outcome = await attachPhotos(kept, unsentPhotos.value);
    unsentPhotos.value = outcome.unsent;
    await asked.again();
    if (outcome.reason) throw outcome.reason;
  });

const add = (file: File): Promise<void> =>
  send(async () => {
    await attachFile(kept, await prepared(file));
    addedCount.value += 1;
    await asked.again();
  });

const remove = (id: string): Promise<void> =>
  send(async () => {
    await fetchJson(`${route}/files/${encodeURIComponent(id)}`, { method: 'DELETE', headers });
    await asked.again();
  });

const withdraw = (): Promise<void> =>
  send(async () => {
    await fetchJson(route, { method: 'DELETE', headers });
    isWithdrawn.value = true;
  });
</script>

<template>
  <FocusedHeading v-if="isGone">{{ say(W.withdrawn) }}</FocusedHeading>
  <template v-else>
    <FocusedHeading v-if="asked.value || asked.problem">{{ say(heading) }}</FocusedHeading>
    <template v-if="unsentPhotos.length > addedCount">
      <p class="panel warn" role="alert">{{ say(W.photosFailed) }}</p>
      <FormProblem :problem="retryForm.problem.value" />
      <button type="button" class="button main" :disabled="retryForm.sending.value" @click="retry">{{
        say(W.retryPhotos)
      }}</button>
    </template>
    <AskedPart v-slot="{ value }" :asked="asked">
      <section v-if="thing?.tag" class="card">
        <p
          ><b>{{ say(room(toAddress(value.unit))) }}</b>{{ ' '
          }}<span class="tag" :class="thing.tag.tone">{{ say(thing.tag.words) }}</span></p
        >
        <p v-if="value.due_on || value.state === 'confirmed'"><b>{{ thing.lines.map(say).join(' ') }}</b></p>
        <p v-if="value.second_review" class="panel" :class="value.second_review === 'approved' ? 'good' : 'warn'">{{
          say(SECOND_REVIEWS[value.second_review])
        }}</p>
        <p v-if="value.reason">{{ say(REASONS[value.reason] ?? said(value.reason, value.reason)) }}</p>
        <p v-if="value.answer"
          >{{ say(W.answer) }}{{ say(said('：', ': ')) }}<span class="text" lang="zh-CN">{{ value.answer }}</span></p
        >
        <p v-if="value.state === 'open' && value.files.length === 0" class="panel warn small">{{
          say(W.lacksPhotos)
        }}</p>
        <p v-if="value.state === 'open' && isNotifiedBySms('claim')" class="small">{{ say(W.toldBySms) }}</p>
        <p v-if="value.is_phone_change && value.state !== 'rejected'" class="small">{{ say(W.phoneUse) }}</p>
        <p class="small soft"
          >{{ say(W.registered) }} {{ say(moment(value.created_at)) }} · {{ say(said('', 'Ref. ')) }}{{
            groupedSerial(value.number)
          }}</p
        >
      </section>
      <slot />
      <section v-if="value.state === 'open'" class="card" aria-labelledby="papers" @click.capture="dropSecondTap">
        <h2 id="papers">{{ say(W.files) }}</h2>
        <p class="small">{{ say(value.is_phone_change ? W.phoneFilesHint : W.filesHint) }}</p>
        <ul v-if="value.files.length > 0" class="cards">
          <li v-for="(file, index) in value.files" :key="file.id">
            {{ say(file.media === 'application/pdf' ? W.paper : W.photo) }} {{ index + 1 }} · {{ size(file.bytes) }}
            <button v-if="!eraseLink" type="button" class="button" :disabled="sending" @click="remove(file.id)"
              >{{ say(W.remove) }} {{ index + 1 }}</button
            >
          </li>
        </ul>
        <PhotoPick v-if="value.files.length < 6" camera="environment" papers :busy="sending" @picked="add" />
        <FormProblem :problem="problem" />
        <p v-if="eraseLink" class="claim-links small"
          ><a :href="eraseLink">{{ say(hasSms() ? W.toErase : W.eraseByReceipt) }}</a></p
        >
        <button v-else-if="!isConfirming" type="button" class="quiet" @click="isConfirming = true">{{
          say(W.withdraw)
        }}</button>
        <button v-else type="button" class="button danger" :disabled="sending" @click="withdraw">{{
          say(W.withdrawSure)
        }}</button>
      </section>
      <FormReceipt v-if="receiptScope" :scope="receiptScope" :kept="kept" :received-at="value.created_at" />
      <p v-else-if="findLink && value.state === 'open'" class="small">{{ say(W.later) }}</p>
    </AskedPart>
  </template>
  <!-- Show these links even if the request no longer exists on the server. -->
  <p class="claim-links small">
    <button type="button" class="quiet" @click="$emit('again')">{{ say(W.another) }}</button>
    <a v-if="findLink" :href="findLink">{{ say(W.mine) }}</a>
  </p>
</template>
