<script setup lang="ts">
/** Once both have confirmed the totals, the tellers print, sign and upload the tally sheet, then review and seal it. */
import { ref, shallowRef } from 'vue';
import { takeFiles } from '../../base/chosen-files.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TickField from '../../base/parts/TickField.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { api, download, fileBody } from '../client.ts';
import { SCANS } from '../documents.ts';
import { saveBytes } from '../file.ts';
import { linkTo } from '../link.ts';
import { usePollPath } from '../parts/place.ts';
import SheetView from '../parts/SheetView.vue';
import ChangeCounters from './ChangeCounters.vue';
import { TEXTS } from './words.ts';

const { papers, isTeller } = defineProps<{
  papers: Schema<'Papers'>;
  isTeller: boolean;
  /** Whether photos of the box opening are still missing. */
  needsPhotos: boolean;
}>();
const emit = defineEmits<{ done: [] }>();

const { community, poll } = usePollPath();
const params = { path: { community, poll } };
const { sending, problem, send } = useForm();
const sheet = shallowRef<string>();
/** The digest of the upload that the user reviewed. Only that upload can be sealed. */
const reviewedDigest = ref<string>();
const sealsWithoutPhotos = ref(false);

const sendChange = (request: () => Promise<unknown>): Promise<void> => send(() => request().then(() => emit('done')));

const print = (): Promise<void> =>
  send(async () => {
    sheet.value = await api.GET('/api/v1/communities/{community}/polls/{poll}/papers/sheet', {
      params,
      parseAs: 'text',
    });
  });

async function upload(event: Event): Promise<void> {
  const [file] = takeFiles(event);
  if (file)
    await sendChange(() =>
      api.PUT('/api/v1/communities/{community}/polls/{poll}/papers/scan', { params, ...fileBody(file) }),
    );
}

const downloadScan = (): Promise<void> =>
  send(async () => {
    const { scan } = papers;
    const file = await download(`/api/v1/communities/${community}/polls/${poll}/papers/scan`);
    saveBytes(file, `${t(TEXTS.sheet)}.${file.type.split('/')[1]}`);
    reviewedDigest.value = scan;
  });

const seal = (scan: string): Promise<void> =>
  sendChange(() => api.POST('/api/v1/communities/{community}/polls/{poll}/papers/seal', { params, body: { scan } }));
</script>

<template>
  <p class="panel good" role="status">
    {{ '✓' }}
    {{ papers.sealed_at ? t(TEXTS.sealed) + t(moment(papers.sealed_at)) : t(TEXTS.agreed) }}
  </p>
  <FormProblem :problem="problem" />
  <p v-if="papers.sealed_at || !isTeller" class="actions">
    <RouterLink v-if="papers.sealed_at" class="button main" :to="linkTo('result', community, poll)">
      {{ t(TEXTS.toResult) }}
    </RouterLink>
    <template v-if="papers.may_see_totals">
      <button type="button" class="button" :disabled="sending" @click="print">{{ t(TEXTS.printSheet) }}</button>
      <button v-if="papers.scan" type="button" class="button" :disabled="sending" @click="downloadScan">
        {{ t(TEXTS.lookAtScan) }}
      </button>
    </template>
  </p>
  <template v-else>
    <ol class="card sealing">
      <li>
        <button type="button" class="button" :class="{ main: !papers.scan }" :disabled="sending" @click="print">
          {{ t(TEXTS.printSheet) }}
        </button>
        {{ t(TEXTS.sign) }}
      </li>
      <li>
        <label class="button file">
          {{ t(TEXTS.upload) }}<input type="file" :accept="SCANS" :disabled="sending" @change="upload" />
        </label>
        <span v-if="papers.scan" class="is-good"> ✓ {{ t(TEXTS.uploaded) }}</span>
      </li>
      <li>
        <p>{{ t(papers.recount ? TEXTS.sealRecountHow : TEXTS.sealHow) }}</p>
        <div v-if="needsPhotos && papers.scan" class="panel warn">
          <p>{{ t(TEXTS.photosFirst) }}</p>
          <TickField v-model="sealsWithoutPhotos">{{ t(TEXTS.withoutPhotos) }}</TickField>
        </div>
        <p v-if="papers.scan && reviewedDigest === papers.scan">{{ t(TEXTS.scanSaved) }}</p>
        <p v-if="papers.scan" class="actions">
          <button
            type="button"
            class="button"
            :class="{ main: reviewedDigest !== papers.scan && papers.own_step === 'entered' }"
            :disabled="sending"
            @click="downloadScan"
          >
            {{ t(TEXTS.lookAtScan) }}
          </button>
          <button
            v-if="reviewedDigest === papers.scan && papers.own_step === 'entered'"
            type="button"
            class="button main"
            :disabled="sending || (needsPhotos && !sealsWithoutPhotos)"
            @click="seal(papers.scan)"
          >
            {{ t(TEXTS.seal) }}
          </button>
        </p>
      </li>
    </ol>
    <ChangeCounters @done="$emit('done')" />
  </template>
  <SheetView v-if="sheet" :html="sheet" :name="t(TEXTS.sheet)" prints-at-once @close="sheet = undefined" />
</template>
