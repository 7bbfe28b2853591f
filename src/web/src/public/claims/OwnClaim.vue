<script setup lang="ts">
/**
 * Shows the status and documents of the user's correction or phone change. The default slot appears below the status,
 * and `enrolment` replaces everything for a registration that enrols a phone.
 */
import { computed, ref, shallowRef } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { groupedSerial, moment, room, size } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { toAddress } from '../../base/identity/identity.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import UploadQueueNote from '../../base/parts/UploadQueueNote.vue';
import { useQuery } from '../../base/query.ts';
import { hasSms, sendsNotices, service } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { dropSecondTap } from '../../vote/taps.ts';
import { useFileChoice } from '../parts/file-choice.ts';
import FormReceipt from '../parts/FormReceipt.vue';
import { withSecret, type Kept } from '../parts/kept.ts';
import PhotoPick from '../parts/PhotoPick.vue';
import './claims.css';
import { attachFile, attachPhotos, MAX_FILES, toClaimRoute } from './claims.ts';
import FocusedHeading from '../parts/FocusedHeading.vue';
import { toCardRow } from './thing.ts';
import { LEFT_OUT, REASONS, SECOND_REVIEWS, W as TEXTS } from './words.ts';

const { kept, unsent } = defineProps<{
  kept: Kept;
  /** The community's id, if a receipt is to be shown. */
  receiptScope?: string | undefined;
  /** Photos that were selected in the form but failed to upload. */
  unsent?: readonly Blob[];
  /** A link for finding the request again by SMS code. Omitted if the user does not need it. */
  findLink?: string | undefined;
  /**
   * A link for verifying the request's phone number, needed in My Home because an owner token cannot delete anything.
   */
  eraseLink?: string | undefined;
}>();
defineEmits<{ again: [] }>();

const headers = withSecret(kept);
const route = toClaimRoute(kept);
const query = useQuery(() => fetchJson(route, { headers, fresh: true }));
const { sending, problem, send } = useForm();
const isConfirming = ref(false);
const isWithdrawn = ref(false);
const isGone = computed(() => isWithdrawn.value || query.value?.state === 'withdrawn');
const thing = computed(() => query.value && toCardRow(query.value));
const heading = computed(() => {
  if (!query.value || !thing.value) return TEXTS.findHeading;
  if (query.value.state !== 'open') return thing.value.title;
  return query.value.is_phone_change ? TEXTS.phoneTaken : TEXTS.taken;
});

const unsentPhotos = shallowRef(unsent ?? []);
/** The number of new photos. Each replaces a failed upload, but the page cannot tell which one. */
const addedCount = ref(0);
const retryForm = useForm();
const retry = (): Promise<void> =>
  retryForm.send(async () => {
    const outcome = await attachPhotos(kept, unsentPhotos.value);
    unsentPhotos.value = outcome.unsent;
    await query.again();
    if (outcome.reason) throw outcome.reason;
  });

const upload = (file: Blob): Promise<void> =>
  send(async () => {
    await attachFile(kept, file);
    addedCount.value += 1;
    await query.again();
  });

const { isChecking, complaint, choose } = useFileChoice('documents');
const add = (file: File): Promise<void> => choose(file, upload);

const remove = (id: string): Promise<void> =>
  send(async () => {
    await fetchJson(`${route}/files/${encodeURIComponent(id)}`, { method: 'DELETE', headers });
    await query.again();
  });

const withdraw = (): Promise<void> =>
  send(async () => {
    await fetchJson(route, { method: 'DELETE', headers });
    isWithdrawn.value = true;
  });
</script>

<template>
  <slot v-if="query.value?.enrolment" name="enrolment" :claim="query.value" :enrolment="query.value.enrolment" />
  <FocusedHeading v-else-if="isGone">{{ t(TEXTS.withdrawn) }}</FocusedHeading>
  <template v-else>
    <FocusedHeading v-if="query.value || query.problem">{{ t(heading) }}</FocusedHeading>
    <template v-if="unsentPhotos.length > addedCount">
      <p class="panel warn" role="alert">{{ t(TEXTS.photosFailed) }}</p>
      <FormProblem :problem="retryForm.problem.value" />
      <button type="button" class="button main" :disabled="retryForm.sending.value" @click="retry">
        {{ t(TEXTS.retryPhotos) }}
      </button>
      <UploadQueueNote v-if="retryForm.sending.value" />
    </template>
    <AskedPart v-slot="{ value }" :asked="query">
      <section v-if="thing?.tag" class="card">
        <p>
          <b>{{ t(room(toAddress(value.unit))) }}</b>
          {{ ' ' }}
          <span class="tag" :class="thing.tag.tone">{{ t(thing.tag.words) }}</span>
        </p>
        <p v-if="value.due_on || value.state === 'confirmed'"><b>{{ thing.lines.map(t).join(' ') }}</b></p>
        <p v-if="value.second_review" class="panel" :class="value.second_review === 'approved' ? 'good' : 'warn'">
          {{ t(SECOND_REVIEWS[value.second_review]) }}
        </p>
        <p v-if="value.left_out" class="panel warn">{{ t(LEFT_OUT) }}</p>
        <p v-if="value.reason">{{ t(REASONS[value.reason] ?? bilingual(value.reason, value.reason)) }}</p>
        <p v-if="value.answer">
          {{ t(TEXTS.answer) }}{{ t(bilingual('：', ': ')) }}<span class="text" lang="zh-CN">{{ value.answer }}</span>
        </p>
        <!-- Nothing in the demo is secret, so it must not press visitors for their documents. -->
        <p v-if="value.state === 'open' && value.files.length === 0 && !service.demo" class="panel warn small">
          {{ t(TEXTS.lacksPhotos) }}
        </p>
        <!-- A registration that has a receipt, or was opened from My Home, may have no mobile number. -->
        <p
          v-if="value.state === 'open' && sendsNotices() && (value.is_phone_change || !(receiptScope || eraseLink))"
          class="small"
        >
          {{ t(TEXTS.toldBySms) }}
        </p>
        <p v-if="value.is_phone_change && value.state !== 'rejected'" class="small">{{ t(TEXTS.phoneUse) }}</p>
        <p class="small soft">
          {{ t(TEXTS.registered) }}
          {{ t(moment(value.created_at)) }} · {{ t(bilingual('', 'Ref. ')) }}{{ groupedSerial(value.number) }}
        </p>
      </section>
      <slot />
      <section v-if="value.state === 'open'" class="card" aria-labelledby="papers" @click.capture="dropSecondTap">
        <h2 id="papers">{{ t(TEXTS.files) }}</h2>
        <p class="small">{{ t(value.is_phone_change ? TEXTS.phoneFilesHint : TEXTS.filesHint) }}</p>
        <ul v-if="value.files.length > 0" class="cards">
          <li v-for="(file, index) in value.files" :key="file.id">
            {{ t(file.media === 'application/pdf' ? TEXTS.paper : TEXTS.photo) }}
            {{ index + 1 }} · {{ size(file.bytes) }}
            <button v-if="!eraseLink" type="button" class="button" :disabled="sending" @click="remove(file.id)">
              {{ t(TEXTS.remove) }}
              {{ index + 1 }}
            </button>
          </li>
        </ul>
        <p v-if="complaint" class="panel bad" role="alert">{{ t(complaint) }}</p>
        <PhotoPick
          v-if="value.files.length < MAX_FILES"
          camera="environment"
          papers
          :busy="sending || isChecking"
          @picked="add"
        />
        <UploadQueueNote v-if="sending" />
        <FormProblem :problem="problem" />
        <p v-if="eraseLink" class="claim-links small">
          <a :href="eraseLink">{{ t(hasSms() ? TEXTS.toErase : TEXTS.eraseByReceipt) }}</a>
        </p>
        <button v-else-if="!isConfirming" type="button" class="quiet" @click="isConfirming = true">
          {{ t(TEXTS.withdraw) }}
        </button>
        <button v-else type="button" class="button danger" :disabled="sending" @click="withdraw">
          {{ t(TEXTS.withdrawSure) }}
        </button>
      </section>
      <FormReceipt v-if="receiptScope" :scope="receiptScope" :kept="kept" :received-at="value.created_at" />
      <p v-else-if="findLink && value.state === 'open'" class="small">{{ t(TEXTS.later) }}</p>
    </AskedPart>
  </template>
  <!-- Show these links even if the request no longer exists on the server. -->
  <p v-if="!query.value?.enrolment" class="claim-links small">
    <button type="button" class="quiet" @click="$emit('again')">{{ t(TEXTS.another) }}</button>
    <a v-if="findLink" :href="findLink">{{ t(TEXTS.mine) }}</a>
  </p>
</template>
