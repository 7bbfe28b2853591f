<script setup lang="ts">
/**
 * Highlights the initiator's next task: share a new petition, or deliver the signature table of a petition that was
 * handed in.
 */
import { Check } from 'lucide';
import { shallowRef } from 'vue';
import { bytes, text } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { describeRollCheck, DIGEST_LABEL, EVIDENCE, TABLE_TITLE, type PetitionDetails } from '../../base/petition.ts';
import { saveBytes } from '../../base/save.ts';
import CopyButton from '../../desk/parts/CopyButton.vue';
import SheetView from '../../desk/parts/SheetView.vue';
import { hasSms } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { path } from '../community.ts';
import { petitionUrl } from './link.ts';
import { withPass, initiatorPass } from './passes.ts';
import { PHONE_STYLE } from './table-on-phone.ts';
import { TEXTS } from './words.ts';

const { details } = defineProps<{ details: PetitionDetails }>();
const { id } = details.petition;
const link = petitionUrl(id);
const table = shallowRef<string>();
const { sending, problem, send } = useForm();

const fetchTable = (): Promise<string> =>
  withPass(initiatorPass, (options) => text(path(`initiator/petitions/${id}/table`), options));

async function showTable(): Promise<void> {
  table.value = (await fetchTable()) + PHONE_STYLE;
}

async function saveTable(): Promise<void> {
  saveBytes(new Blob([await fetchTable()], { type: 'text/html' }), `${TABLE_TITLE.zh}.html`);
}

async function saveEvidence(): Promise<void> {
  const file = await withPass(initiatorPass, (options) =>
    bytes(path(`initiator/petitions/${id}/evidence.zip`), options),
  );
  saveBytes(new Blob([new Uint8Array(file)], { type: 'application/zip' }), `${EVIDENCE.name.zh}.zip`);
}

const saveCsv = (csv: string): void => saveBytes(new Blob([csv], { type: 'text/csv' }), `${TABLE_TITLE.zh}.csv`);
</script>

<template>
  <section v-if="details.petition.state === 'open' && details.signatures.length === 1" class="card petition-actions">
    <h2 class="is-good"><AppIcon :icon="Check" /> {{ t(TEXTS.petitionOpened) }}</h2>
    <p>{{ t(hasSms() ? TEXTS.openedHint : TEXTS.openedHintWithoutSms) }}</p>
    <CopyButton v-if="hasSms()" class="button main" :text="link">{{ t(TEXTS.copyLink) }}</CopyButton>
  </section>
  <template v-else-if="details.petition.state === 'handed_in'">
    <section class="card petition-actions">
      <h2>{{ t(TEXTS.deliverTable) }}</h2>
      <p v-if="details.street_office" lang="zh-CN">
        <b>{{ details.street_office.name }}</b>
        {{ details.street_office.address }}
      </p>
      <p>{{ t(TEXTS.nextStep) }}</p>
      <button type="button" class="button main" :disabled="sending" @click="send(showTable)">
        {{ t(TEXTS.showTable) }}
      </button>
      <p v-if="!details.street_office?.address" class="small">{{ t(TEXTS.askForAddress) }}</p>
      <p v-if="details.has_supervisor" class="small">{{ t(TEXTS.notSent) }}</p>
      <p v-else class="small"><b>{{ t(TEXTS.noSupervisor) }}</b></p>
      <p v-if="details.check" class="panel small">{{ t(describeRollCheck(details.check, details.petition)) }}</p>
      <p class="small">{{ t(TEXTS.noFiles) }}</p>
      <CopyButton class="button" :text="link">{{ t(TEXTS.copyLink) }}</CopyButton>
      <FormProblem :problem="problem" />
    </section>
    <FoldPart :title="t(TEXTS.saveAsFile)">
      <button type="button" class="button" :disabled="sending" @click="send(saveTable)">
        {{ t(TEXTS.saveTable) }}
      </button>
      <button v-if="details.csv" type="button" class="button" @click="saveCsv(details.csv)">
        {{ t(TEXTS.saveCsv) }}
      </button>
      <p class="small">{{ t(DIGEST_LABEL) }} <code class="digest">{{ details.petition.digest }}</code></p>
      <template v-if="details.has_evidence">
        <button type="button" class="button" :disabled="sending" @click="send(saveEvidence)">
          {{ t(EVIDENCE.save) }}
        </button>
        <p class="small">{{ t(EVIDENCE.note) }} <a href="/verify">{{ t(EVIDENCE.open) }}</a></p>
      </template>
      <p v-else-if="details.petition.signed_end" class="small">{{ t(TEXTS.evidenceWithheld) }}</p>
    </FoldPart>
    <SheetView v-if="table" :html="table" :name="t(TABLE_TITLE)" @close="table = undefined" />
  </template>
</template>
