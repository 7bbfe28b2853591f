<script setup lang="ts">
/** The steps after voting closes: checking the record, signing it and decrypting the totals. */
import { FileText, Phone } from 'lucide';
import { computed } from 'vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import StatusNote from '../../guide/StatusNote.vue';
import { task } from '../../guide/task.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { digestOf } from '../../participants/digits.ts';
import { fetchRecord, handIn } from '../actions.ts';
import { board, link, me, record, state, step } from '../state.ts';
import { STEPS, TEXTS } from '../words.ts';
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
const signWhy = link ? TEXTS.signAndDecryptWhy : TEXTS.signWhy;

const files = computed(() => {
  const { signature, share } = state;
  const place = me.value?.place;
  const all = [
    { action: TEXTS.saveSignature, name: `signature-${place}.json`, text: me.value?.signature ? undefined : signature },
    { action: TEXTS.savePart, name: `part-${place}.json`, text: share },
  ];
  return all.flatMap(({ text, ...rest }) => (text ? [{ text, ...rest }] : []));
});
const lockedIn = (name: string): Bilingual =>
  bilingual(
    `以后请用刚存下的“${name}”。原来的钥匙文件和备份纸记不住您签过哪份档案，不要再用。`,
    `From now on, use the newly saved “${name}”. Stop using the earlier key file and the paper copy, because they do not record what you signed.`,
  );
</script>

<template>
  <p v-if="state.lockedFile && step !== 'done'" class="panel">{{ t(lockedIn(state.lockedFile)) }}</p>
  <OutgoingFiles :files="files" />
  <template v-if="step === 'check'">
    <p v-if="objection" class="panel bad" role="alert"><strong>✗ {{ t(TEXTS.doNotSign) }}</strong> {{ t(objection) }}</p>
    <p v-else>{{ t(TEXTS.checkWhy) }}</p>
    <p v-if="record.state.step === 'working'">
      <progress :value="record.state.progress.part" :aria-label="t(STEPS.check[1])" />{{ record.state.timeLeft && t(record.state.timeLeft) }}
    </p>
    <button
      v-else-if="link"
      type="button"
      :disabled="task.doing !== undefined"
      class="button"
      :class="{ main: !report }"
      @click="fetchRecord"
    >
      {{ t(TEXTS.check) }}
    </button>
    <p v-else-if="!report">{{ t(TEXTS.needRecord) }}</p>
  </template>
  <template v-else-if="step === 'done'">
    <p>{{ t(TEXTS.resultWhen) }}</p>
    <p>{{ t(TEXTS.destroy) }}</p>
    <a v-if="link" class="button" :href="`/p/${board?.poll}`">{{ t(TEXTS.result) }}</a>
  </template>
  <template v-else-if="report">
    <RecordFacts v-if="step !== 'signed'" :report="report" />
    <StatusNote v-if="hasSigned && !state.key?.isLocked" tone="warn" :text="TEXTS.copy" />
    <StatusNote v-else-if="!state.key?.isLocked" tone="warn" :text="TEXTS.unlocked" />
    <template v-if="step === 'sign' && !isAlone">
      <div class="compare-record">
        <OwnCode :digest="digest" :own="owner" />
        <div>
          <p>{{ t(TEXTS.compareRecord) }}</p>
          <p>{{ t(signWhy) }}</p>
        </div>
      </div>
      <ScanButton :digest="digest" :own="owner" :label="TEXTS.scanAndSign" @same="handIn('signature')" />
      <FoldPart :title="t(TEXTS.dictate)" :icon="Phone">
        <DigitsForm
          :digest="digest"
          :own="owner"
          :label="TEXTS.heard"
          :action="TEXTS.compareAndSign"
          @same="handIn('signature')"
        />
      </FoldPart>
    </template>
    <template v-else>
      <p v-if="step === 'signed'">{{ t(link ? TEXTS.stay : TEXTS.needSignatures) }}</p>
      <template v-else>
        <p>{{ t(step === 'sign' ? signWhy : TEXTS.decryptWhy) }} {{ hasSigned ? '' : t(TEXTS.once) }}</p>
        <button type="button" class="button main" @click="handIn(step === 'sign' ? 'signature' : 'share')">
          {{ t(step === 'sign' ? TEXTS.sign : TEXTS.decrypt) }}
        </button>
      </template>
      <OwnCode v-if="step === 'signed'" :digest="digest" :own="owner" />
      <OwnDigits v-if="!isAlone" :digest="digest" :own="owner" :label="TEXTS.asked" />
    </template>
    <FoldPart :title="t(TEXTS.statement)" :icon="FileText">
      <p><code>{{ state.count?.statement }}</code></p>
    </FoldPart>
  </template>
</template>
