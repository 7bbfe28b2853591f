<script setup lang="ts">
/** The signers of a petition. They are loaded only when a supervisor asks for them. */
import { shallowRef } from 'vue';
import { area, moment, room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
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
import PrintButton from '../board/PrintButton.vue';
import { api, download, read } from '../client.ts';
import { T } from './words.ts';

const { community, petition } = defineProps<{ community: string; petition: string }>();
const details = shallowRef<PetitionDetails>();
const { sending, problem, send } = useForm();

async function load(): Promise<void> {
  details.value = await read(
    api.GET('/api/v1/communities/{community}/petitions/{petition}', { params: { path: { community, petition } } }),
  );
}

async function saveEvidence(): Promise<void> {
  saveBytes(
    await download(`/api/v1/communities/${community}/petitions/${petition}/evidence.zip`),
    `${EVIDENCE.name.zh}.zip`,
  );
}

const saveCsv = (csv: string): void => saveBytes(new Blob([csv], { type: 'text/csv' }), `${TABLE_TITLE.zh}.csv`);
</script>

<template>
  <div v-if="!details" class="actions">
    <button type="button" class="button" :disabled="sending" @click="send(load)">{{ say(T.readNames) }}</button>
    <span class="soft">{{ say(T.readNamesNote) }}</span>
    <span v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</span>
  </div>
  <template v-else>
    <p v-if="details.check" class="panel" :class="details.check.reached ? 'good' : 'warn'">{{
      say(describeRollCheck(details.check, details.petition))
    }}</p>
    <div class="actions">
      <PrintButton :path="`/api/v1/communities/${community}/petitions/${petition}/table`" :name="say(T.printTable)" />
      <button v-if="details.csv" type="button" class="button" @click="saveCsv(details.csv)">{{
        say(T.saveCsv)
      }}</button>
      <button
        v-if="details.has_evidence"
        type="button"
        class="button"
        :disabled="sending"
        @click="send(saveEvidence)"
        >{{
          say(EVIDENCE.save)
        }}</button
      >
      <span v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</span>
    </div>
    <p v-if="details.has_evidence" class="soft"
      >{{ say(EVIDENCE.note) }} <a href="/verify" target="_blank" rel="noopener">{{ say(EVIDENCE.open) }}</a></p
    >
    <p v-if="details.signatures.some(({ way }) => way !== 'phone')">{{ say(T.enteredByInitiator) }}</p>
    <p
      v-if="details.signatures.some((signature) => signature.from_changed_number || signature.entered_again)"
      class="panel warn"
      >{{
        say(T.marksNote)
      }}</p
    >
    <p v-if="details.doubtful_withdrawals.length > 0" class="panel warn"
      >{{ say(T.doubtfulWithdrawals) }}{{
        details.doubtful_withdrawals.map(({ unit, name }) => `${say(room(unit))} ${name}`).join(' · ')
      }}</p
    >
    <div class="scroll">
      <table class="list">
        <thead>
          <tr
            ><th
              v-for="heading in [T.unit, T.name, T.area, T.signingMethod, T.signedAt, T.checkColumn]"
              :key="heading.en"
              >{{
                say(heading)
              }}</th
            ></tr
          >
        </thead>
        <tbody>
          <tr v-for="signature in details.signatures" :key="signature.id">
            <td>{{ signature.units.map((unit) => say(room(unit))).join(' · ') }}</td>
            <td lang="zh-CN">{{ signature.name }}</td>
            <td>{{ say(area(signature.area)) }}</td>
            <td>
              {{ say(describeChannel(signature)) }}
              <span v-if="signature.from_changed_number" class="tag warn">{{ say(T.changedNumber) }}</span>
              <span v-else-if="signature.entered_again" class="tag warn">{{ say(ENTERED_AGAIN) }}</span>
            </td>
            <td>{{ say(moment(signature.at)) }}</td>
            <td v-if="details.petition.has_roll || signature.on_roll">{{ say(T.onRoll) }}</td>
            <td v-else><span class="tag warn">{{ say(details.check ? T.notOnRoll : UNCHECKED) }}</span></td>
          </tr>
        </tbody>
      </table>
    </div>
    <p v-if="details.petition.digest" class="soft"
      >{{ say(DIGEST_LABEL) }} <code>{{ details.petition.digest }}</code></p
    >
  </template>
</template>
