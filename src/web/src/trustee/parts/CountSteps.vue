<script setup lang="ts">
/** The steps after voting closes: checking the record, signing it and decrypting the totals. */
import { FileText, Phone, TriangleAlert } from 'lucide';
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { task } from '../../guide/task.ts';
import { digestOf } from '../../participants/digits.ts';
import { fetchRecord, handIn } from '../actions.ts';
import { board, link, me, record, state, step } from '../state.ts';
import { STEPS, T } from '../words.ts';
import DigitsForm from './DigitsForm.vue';
import OutgoingFiles from './OutgoingFiles.vue';
import OwnCode from './OwnCode.vue';
import OwnDigits from './OwnDigits.vue';
import RecordFacts from './RecordFacts.vue';
import ScanButton from './ScanButton.vue';

const { objection, report } = record;
const digest = computed(() => digestOf(state.count?.statement ?? ''));
const owner = computed(() => state.count?.owner ?? 0);
const isAlone = computed(() => state.count?.trustees.owners.length === 1);
const hasSigned = computed(() => state.count?.signatures.some((signature) => signature.owner === owner.value));
const signWhy = link ? T.signAndDecryptWhy : T.signWhy;

const files = computed(() => {
  const { signature, share } = state;
  const place = me.value?.place;
  const all = [
    { action: T.saveSignature, name: `signature-${place}.json`, text: me.value?.signature ? undefined : signature },
    { action: T.savePart, name: `part-${place}.json`, text: share },
  ];
  return all.flatMap(({ text, ...rest }) => (text ? [{ text, ...rest }] : []));
});
const lockedIn = (name: string): Said =>
  said(
    `以后请用刚存下的“${name}”。原来的钥匙文件和备份纸记不住您签过哪份档案，不要再用。`,
    `From now on, use the newly saved “${name}”. Stop using the earlier key file and the paper copy, because they do not record what you signed.`,
  );
</script>

<template>
  <p v-if="state.lockedFile && step !== 'done'" class="panel">{{ say(lockedIn(state.lockedFile)) }}</p>
  <OutgoingFiles :files="files" />
  <template v-if="step === 'check'">
    <p v-if="objection" class="panel bad" role="alert"
      ><strong>✗ {{ say(T.doNotSign) }}</strong> {{ say(objection) }}</p
    >
    <p v-else>{{ say(T.checkWhy) }}</p>
    <p v-if="record.state.step === 'working'">
      <progress :value="record.state.progress.part" :aria-label="say(STEPS.check[1])" />{{
        record.state.timeLeft && say(record.state.timeLeft)
      }}
    </p>
    <button
      v-else-if="link"
      type="button"
      :disabled="task.doing !== undefined"
      class="button"
      :class="{ main: !report }"
      @click="fetchRecord"
      >{{
        say(T.check)
      }}</button
    >
    <p v-else-if="!report">{{ say(T.needRecord) }}</p>
  </template>
  <template v-else-if="step === 'done'">
    <p>{{ say(T.resultWhen) }}</p>
    <p>{{ say(T.destroy) }}</p>
    <a v-if="link" class="button" :href="`/p/${board?.poll}`">{{ say(T.result) }}</a>
  </template>
  <template v-else-if="report">
    <RecordFacts v-if="step !== 'signed'" :report="report" />
    <p v-if="hasSigned && !state.key?.isLocked" class="note warn"><AppIcon :icon="TriangleAlert" />{{ say(T.copy) }}</p>
    <p v-else-if="!state.key?.isLocked" class="note warn"><AppIcon :icon="TriangleAlert" />{{ say(T.unlocked) }}</p>
    <template v-if="step === 'sign' && !isAlone">
      <h3>{{ say(STEPS.compare[1]) }}</h3>
      <p>{{ say(T.compareRecord) }}</p>
      <OwnCode :digest="digest" :own="owner" />
      <p>{{ say(signWhy) }} {{ say(T.once) }}</p>
      <ScanButton :digest="digest" :own="owner" :label="T.scanAndSign" @same="handIn('signature')" />
      <FoldPart :title="say(T.dictate)" :icon="Phone">
        <DigitsForm
          :digest="digest"
          :own="owner"
          :label="T.heard"
          :action="T.compareAndSign"
          @same="handIn('signature')"
        />
      </FoldPart>
    </template>
    <template v-else>
      <p v-if="step === 'signed'">{{ say(link ? T.stay : T.needSignatures) }}</p>
      <template v-else>
        <p>{{ say(step === 'sign' ? signWhy : T.decryptWhy) }} {{ hasSigned ? '' : say(T.once) }}</p>
        <button type="button" class="button main" @click="handIn(step === 'sign' ? 'signature' : 'share')">{{
          say(step === 'sign' ? T.sign : T.decrypt)
        }}</button>
      </template>
      <OwnCode v-if="step === 'signed'" :digest="digest" :own="owner" />
      <OwnDigits v-if="!isAlone" :digest="digest" :own="owner" :label="T.asked" />
    </template>
    <FoldPart :title="say(T.statement)" :icon="FileText"
      ><p><code>{{ state.count?.statement }}</code></p></FoldPart
    >
  </template>
</template>
