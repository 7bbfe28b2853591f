<script setup lang="ts">
/**
 * Highlights the initiator's next task: share a new petition, or deliver the signature table of a petition that was
 * handed in.
 */
import { Check } from 'lucide';
import { shallowRef } from 'vue';
import { bytes, text } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { describeRollCheck, DIGEST_LABEL, EVIDENCE, TABLE_TITLE, type PetitionDetails } from '../../base/petition.ts';
import { saveBytes } from '../../base/save.ts';
import CopyButton from '../../desk/parts/CopyButton.vue';
import SheetView from '../../desk/parts/SheetView.vue';
import { hasSms } from '../../base/service.ts';
import { path } from '../estate.ts';
import { petitionUrl } from './link.ts';
import { withPass, initiatorPass } from './passes.ts';
import { PHONE_STYLE } from './table-on-phone.ts';
import { T } from './words.ts';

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
    <h2 class="is-good"><AppIcon :icon="Check" /> {{ say(T.petitionOpened) }}</h2>
    <p>{{ say(hasSms() ? T.openedHint : T.openedHintWithoutSms) }}</p>
    <CopyButton v-if="hasSms()" class="button main" :text="link">{{ say(T.copyLink) }}</CopyButton>
  </section>
  <template v-else-if="details.petition.state === 'handed_in'">
    <section class="card petition-actions">
      <h2>{{ say(T.deliverTable) }}</h2>
      <p v-if="details.street_office" lang="zh-CN"
        ><b>{{ details.street_office.name }}</b> {{ details.street_office.address }}</p
      >
      <p>{{ say(T.nextStep) }}</p>
      <button type="button" class="button main" :disabled="sending" @click="send(showTable)">{{
        say(T.showTable)
      }}</button>
      <p v-if="!details.street_office?.address" class="small">{{ say(T.askForAddress) }}</p>
      <p v-if="details.has_supervisor" class="small">{{ say(T.notSent) }}</p>
      <p v-else class="small"><b>{{ say(T.noSupervisor) }}</b></p>
      <p v-if="details.check" class="panel small">{{ say(describeRollCheck(details.check, details.petition)) }}</p>
      <p class="small">{{ say(T.noFiles) }}</p>
      <CopyButton class="button" :text="link">{{ say(T.copyLink) }}</CopyButton>
      <FormProblem :problem="problem" />
    </section>
    <FoldPart :title="say(T.saveAsFile)">
      <button type="button" class="button" :disabled="sending" @click="send(saveTable)">{{ say(T.saveTable) }}</button>
      <button v-if="details.csv" type="button" class="button" @click="saveCsv(details.csv)">{{
        say(T.saveCsv)
      }}</button>
      <p class="small">{{ say(DIGEST_LABEL) }} <code class="digest">{{ details.petition.digest }}</code></p>
      <template v-if="details.has_evidence">
        <button type="button" class="button" :disabled="sending" @click="send(saveEvidence)">{{
          say(EVIDENCE.save)
        }}</button>
        <p class="small">{{ say(EVIDENCE.note) }} <a href="/verify">{{ say(EVIDENCE.open) }}</a></p>
      </template>
      <p v-else-if="details.petition.signed_end" class="small">{{ say(T.evidenceWithheld) }}</p>
    </FoldPart>
    <SheetView v-if="table" :html="table" :name="say(TABLE_TITLE)" @close="table = undefined" />
  </template>
</template>
