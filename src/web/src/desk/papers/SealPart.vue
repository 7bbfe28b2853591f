<script setup lang="ts">
/** Once both counts agree, the tellers print, sign and upload the tally sheet, then review and seal it. */
import { ref, shallowRef } from 'vue';
import { ask, type Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import TickField from '../../base/parts/TickField.vue';
import { moment } from '../calendar.ts';
import { api, download, read } from '../client.ts';
import { saveBytes } from '../file.ts';
import { linkTo } from '../link.ts';
import SheetView from '../parts/SheetView.vue';
import { T } from './words.ts';

const { community, poll, papers, isTeller } = defineProps<{
  community: string;
  poll: string;
  papers: Schema<'Papers'>;
  isTeller: boolean;
  /** Whether photos of the box opening are still missing. */
  needsPhotos: boolean;
}>();
const emit = defineEmits<{ done: [] }>();

const params = { path: { community, poll } };
const { sending, problem, wrong, send } = useForm();
const sheet = shallowRef<string>();
/** The digest of the upload that the user reviewed. Only that upload can be sealed. */
const reviewedDigest = ref<string>();
const reason = ref('');
const sealsWithoutPhotos = ref(false);

const revealsChoices = ask(async () => {
  if (!papers.recount || papers.sealed_at) return false;

  const totals = await read(api.GET('/api/v1/communities/{community}/polls/{poll}/papers/totals', { params }));
  return totals.difference_shows_choices;
});

const sendChange = (request: () => Promise<unknown>): Promise<void> => send(() => request().then(() => emit('done')));

const print = (): Promise<void> =>
  send(async () => {
    sheet.value = await read(
      api.GET('/api/v1/communities/{community}/polls/{poll}/papers/sheet', { params, parseAs: 'text' }),
    );
  });

async function upload(event: Event): Promise<void> {
  const input = event.target as HTMLInputElement;
  const file = input.files?.[0];
  const headers = { 'Content-Type': 'application/octet-stream' };
  if (file)
    await sendChange(() =>
      api.PUT('/api/v1/communities/{community}/polls/{poll}/papers/scan', {
        params,
        headers,
        body: '',
        bodySerializer: () => file,
      }),
    );
  input.value = '';
}

const downloadScan = (): Promise<void> =>
  send(async () => {
    const { scan } = papers;
    const file = await download(`/api/v1/communities/${community}/polls/${poll}/papers/scan`);
    saveBytes(file, `${say(T.sheet)}.${file.type.split('/')[1]}`);
    reviewedDigest.value = scan;
  });

const seal = (scan: string): Promise<void> =>
  sendChange(() => api.POST('/api/v1/communities/{community}/polls/{poll}/papers/seal', { params, body: { scan } }));

const restartCount = (): Promise<void> =>
  sendChange(() =>
    api.POST('/api/v1/communities/{community}/polls/{poll}/papers/begin-anew', {
      params,
      body: { reason: reason.value },
    }),
  );
</script>

<template>
  <p class="panel good" role="status"
    >✓ {{ papers.sealed_at ? say(T.sealed) + say(moment(papers.sealed_at)) : say(T.agreed) }}</p
  >
  <FormProblem :problem="problem" />
  <p v-if="papers.sealed_at || !isTeller" class="actions">
    <RouterLink v-if="papers.sealed_at" class="button main" :to="linkTo('result', community, poll)">{{
      say(T.toResult)
    }}</RouterLink>
    <button type="button" class="button" :disabled="sending" @click="print">{{ say(T.printSheet) }}</button>
    <button v-if="papers.scan" type="button" class="button" :disabled="sending" @click="downloadScan">{{
      say(T.lookAtScan)
    }}</button>
  </p>
  <template v-else>
    <ol class="card sealing">
      <li
        ><button type="button" class="button" :class="{ main: !papers.scan }" :disabled="sending" @click="print">{{
          say(T.printSheet)
        }}</button>
        {{ say(T.sign) }}</li
      >
      <li>
        <label class="button file"
          >{{ say(T.upload)
          }}<input
            type="file"
            accept="image/jpeg,image/png,image/webp,application/pdf"
            :disabled="sending"
            @change="upload"
          /></label
        >
        <span v-if="papers.scan" class="is-good"> ✓ {{ say(T.uploaded) }}</span>
      </li>
      <li>
        <p>{{ say(papers.recount ? T.sealRecountHow : T.sealHow) }}</p>
        <p v-if="revealsChoices.value || revealsChoices.problem" class="panel warn">{{ say(T.recountReveals) }}</p>
        <div v-if="needsPhotos && papers.scan" class="panel warn">
          <p>{{ say(T.photosFirst) }}</p>
          <TickField v-model="sealsWithoutPhotos">{{ say(T.withoutPhotos) }}</TickField>
        </div>
        <p v-if="papers.scan && reviewedDigest === papers.scan">{{ say(T.scanSaved) }}</p>
        <p v-if="papers.scan" class="actions">
          <button
            type="button"
            class="button"
            :class="{ main: reviewedDigest !== papers.scan && papers.own_step === 'entered' }"
            :disabled="sending"
            @click="downloadScan"
            >{{
              say(T.lookAtScan)
            }}</button
          >
          <button
            v-if="reviewedDigest === papers.scan && papers.own_step === 'entered'"
            type="button"
            class="button main"
            :disabled="sending || (needsPhotos && !sealsWithoutPhotos)"
            @click="seal(papers.scan)"
            >{{
              say(T.seal)
            }}</button
          >
        </p>
      </li>
    </ol>
    <FoldPart :title="say(T.anew)">
      <form @submit.prevent="restartCount">
        <TextField v-model="reason" :label="say(T.why)" :wrong="wrong['reason']" />
        <button type="submit" class="button danger" :disabled="sending">{{ say(T.beginAnew) }}</button>
      </form>
    </FoldPart>
  </template>
  <SheetView v-if="sheet" :html="sheet" :name="say(T.sheet)" prints-at-once @close="sheet = undefined" />
</template>
