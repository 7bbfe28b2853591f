<script setup lang="ts">
/**
 * Shows a receipt's signature check and its status according to the server. Used when there is no public evidence file,
 * usually because the consultation is still open.
 */
import { computed } from 'vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import FilePick from '../parts/FilePick.vue';
import type { Tone } from '../sheet/sheet.ts';
import FingerprintCard from './FingerprintCard.vue';
import type { ReceiptStatus } from './service.ts';
import VerdictBand from './VerdictBand.vue';
import { describeSavedCopy, findTone, OUTCOMES } from './words.ts';

const { status } = defineProps<{ status: ReceiptStatus }>();
defineEmits<{ files: [files: File[]] }>();

const TEXTS = {
  genuine: bilingual('回执是真的，记录还在', 'The receipt is genuine, and the response is on record'),
  replacedHeadline: bilingual(
    '回执是真的，但这一条现在不计入',
    'The receipt is genuine, but this response does not count',
  ),
  replaced: bilingual(
    '您家另有一条答复或撤回，以那一条为准。如果不是您或家人改的，请留好回执，在截止以前重新答复，并向街道、社区提出。',
    'Another response or a withdrawal for your flat applies instead. If nobody in your household made that change, keep this receipt, respond again before the deadline, and tell the subdistrict office.',
  ),
  goneHeadline: bilingual(
    '回执是真的，系统里却没有这件事',
    'The receipt is genuine, but the service has no such consultation',
  ),
  gone: bilingual(
    '可能是保存期满删除了，或在恢复备份时丢了。请留好回执，问工作人员；说不清的，请提出异议。',
    'It may have been erased after its retention period, or lost in a restore. Keep the receipt and ask staff; object if they cannot explain it.',
  ),
  erasedHeadline: bilingual(
    '回执是真的，记录已经到期删除',
    'The receipt is genuine, but the responses have been erased',
  ),
  erased: bilingual(
    '保存期满以后，只能用当时下载的证据文件核对。',
    'The retention period has ended, so only a saved evidence file can confirm it.',
  ),
  running: bilingual(
    '打开这一页时还没有结束，所以“还在”只是系统现在的说法。请留好回执，结束以后再扫一次，与签名的结果核对。',
    'The consultation was still open when this page loaded, so this status comes from the service and has not been verified. Keep the receipt, and scan it again after closing to check it against the signed result.',
  ),
  noPublicFile: bilingual(
    '这只是系统现在的说法。这件事没有公开的证据文件；从发起人或街道拿到文件，可以在这里一起核对。',
    'This status comes from the service and has not been verified. There is no public evidence file; if the initiator or the subdistrict office gives you one, check it here.',
  ),
  again: bilingual('还没有结束，请再提交一次。', 'The consultation is still open, so please respond again.'),
  choose: bilingual('打开证据文件', 'Open an evidence file'),
};

const finding = computed((): { tone: Tone; headline: Bilingual; label?: Bilingual; text: Bilingual } => {
  const { outcome, receipt } = status;
  if (outcome === 'gone') return { tone: 'open', headline: TEXTS.goneHeadline, text: TEXTS.gone };
  if (outcome === 'erased') return { tone: 'open', headline: TEXTS.erasedHeadline, text: TEXTS.erased };
  if (outcome === 'included' && status.isReplaced)
    return { tone: 'open', headline: TEXTS.replacedHeadline, text: TEXTS.replaced };
  return {
    ...describeSavedCopy({ ...receipt, outcome }),
    tone: findTone(outcome),
    headline: outcome === 'included' ? TEXTS.genuine : OUTCOMES[outcome][0],
  };
});
</script>

<template>
  <div class="narrow">
    <VerdictBand :subject="status.title" :tone="finding.tone" :headline="finding.headline">
      <p>
        <b v-if="finding.label" class="label">{{ t(finding.label) }}</b>{{ t(finding.text) }}
      </p>
      <p v-if="finding.tone === 'passed'" class="hint caveat">
        {{ t(status.isRunning ? TEXTS.running : TEXTS.noPublicFile) }}
      </p>
      <p v-else-if="status.outcome === 'lost' && status.isRunning"><b>{{ t(TEXTS.again) }}</b></p>
    </VerdictBand>
    <FingerprintCard :fingerprint="status.fingerprint" />
    <FilePick v-if="!status.isRunning" :label="TEXTS.choose" @files="$emit('files', $event)" />
  </div>
</template>
