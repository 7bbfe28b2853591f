<script setup lang="ts">
/** The signers of a petition. They are loaded only when a supervisor asks for them. */
import { shallowRef } from 'vue';
import { area, moment, room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import {
  describeRollCheck,
  DIGEST_LABEL,
  ENTERED_AGAIN,
  EVIDENCE,
  TABLE_TITLE,
  UNCHECKED,
  describeChannel,
  type PetitionDetails,
} from '../../base/petition.ts';
import { saveBytes } from '../../base/save.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { saveDownload } from '../file.ts';
import ListTable from '../parts/ListTable.vue';
import PrintButton from '../parts/PrintButton.vue';
import { TEXTS } from './words.ts';

const { community, petition } = defineProps<{ community: string; petition: string }>();
const details = shallowRef<PetitionDetails>();
const { sending, problem, send } = useForm();

async function load(): Promise<void> {
  details.value = await api.GET('/api/v1/communities/{community}/petitions/{petition}', {
    params: { path: { community, petition } },
  });
}

const saveEvidence = (): Promise<void> =>
  saveDownload(`/api/v1/communities/${community}/petitions/${petition}/evidence.zip`, `${EVIDENCE.name.zh}.zip`);

const saveCsv = (csv: string): void => saveBytes(new Blob([csv], { type: 'text/csv' }), `${TABLE_TITLE.zh}.csv`);
</script>

<template>
  <div v-if="!details" class="actions">
    <button type="button" class="button" :disabled="sending" @click="send(load)">{{ t(TEXTS.readNames) }}</button>
    <span class="soft">{{ t(TEXTS.readNamesNote) }}</span>
    <span v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</span>
  </div>
  <template v-else>
    <p v-if="details.check" class="panel" :class="details.check.reached ? 'good' : 'warn'">
      {{ t(describeRollCheck(details.check, details.petition)) }}
    </p>
    <div class="actions">
      <PrintButton :path="`/api/v1/communities/${community}/petitions/${petition}/table`" :name="t(TEXTS.printTable)" />
      <button v-if="details.csv" type="button" class="button" @click="saveCsv(details.csv)">
        {{ t(TEXTS.saveCsv) }}
      </button>
      <button v-if="details.has_evidence" type="button" class="button" :disabled="sending" @click="send(saveEvidence)">
        {{ t(EVIDENCE.save) }}
      </button>
      <span v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</span>
    </div>
    <p v-if="details.has_evidence" class="soft">
      {{ t(EVIDENCE.note) }}
      <a href="/verify" target="_blank" rel="noopener">{{ t(EVIDENCE.open) }}</a>
    </p>
    <p v-if="details.signatures.some(({ way }) => way !== 'phone')">{{ t(TEXTS.enteredByInitiator) }}</p>
    <p
      v-if="details.signatures.some((signature) => signature.from_changed_number || signature.entered_again)"
      class="panel warn"
    >
      {{ t(TEXTS.marksNote) }}
    </p>
    <p v-if="details.doubtful_withdrawals.length > 0" class="panel warn">
      {{ t(TEXTS.doubtfulWithdrawals) }}{{ details.doubtful_withdrawals.map(({ unit, name }) => `${t(room(unit))} ${name}`).join(' · ') }}
    </p>
    <ListTable :headings="[TEXTS.unit, TEXTS.name, TEXTS.area, TEXTS.signingMethod, TEXTS.signedAt, TEXTS.checkColumn]">
      <tr v-for="signature in details.signatures" :key="signature.id">
        <td>{{ signature.units.map((unit) => t(room(unit))).join(' · ') }}</td>
        <td lang="zh-CN">{{ signature.name }}</td>
        <td>{{ t(area(signature.area)) }}</td>
        <td>
          {{ t(describeChannel(signature)) }}
          <span v-if="signature.from_changed_number" class="tag warn">{{ t(TEXTS.changedNumber) }}</span>
          <span v-else-if="signature.entered_again" class="tag warn">{{ t(ENTERED_AGAIN) }}</span>
        </td>
        <td>{{ t(moment(signature.at)) }}</td>
        <td v-if="details.petition.has_roll || signature.on_roll">{{ t(TEXTS.onRoll) }}</td>
        <td v-else><span class="tag warn">{{ t(details.check ? TEXTS.notOnRoll : UNCHECKED) }}</span></td>
      </tr>
    </ListTable>
    <p v-if="details.petition.digest" class="soft">{{ t(DIGEST_LABEL) }} <code>{{ details.petition.digest }}</code></p>
  </template>
</template>
