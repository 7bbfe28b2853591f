<script setup lang="ts">
/** A dated receipt for a registration or nomination, with a QR code that opens it again. */
import { computed, ref } from 'vue';
import { groupedSerial, moment } from '../../base/figures.ts';
import QrCode from '../../base/QrCode.vue';
import { hasPublicAddress } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { linkTo, place } from '../place.ts';
import type { Kept } from './kept.ts';
import './receipt.css';
import { listReceipts, removeReceipt } from './receipts.ts';

const { scope, kept } = defineProps<{ scope: string; kept: Kept; receivedAt: string }>();

const TEXTS = {
  heading: bilingual('回执', 'Receipt'),
  received: bilingual('收到时间：', 'Received: '),
  code: bilingual('回执的二维码', 'QR code of the receipt'),
  keep: bilingual(
    '请截图保存。识别这个二维码，就能看结果或撤回，所以不要给别人扫。',
    'Take a screenshot. This QR code lets you see the result or withdraw, so do not let anyone else scan it.',
  ),
  saved: bilingual(
    '这部手机也存了回执，回到这一页就能看。',
    'The receipt is also saved on this phone. Come back to this page to open it.',
  ),
  remove: bilingual('不在这部手机上保存', 'Remove it from this phone'),
};

const link = computed<string>(
  () => location.origin + location.pathname + linkTo(place.value.part, `${kept.number}.${kept.secret}`),
);
const isSaved = ref<boolean>(listReceipts(scope).some(({ secret }) => secret === kept.secret));

function remove(): void {
  removeReceipt(scope, kept.secret);
  isSaved.value = false;
}
</script>

<template>
  <section class="card form-receipt" aria-labelledby="receipt">
    <h2 id="receipt">{{ t(TEXTS.heading) }} {{ groupedSerial(kept.number) }}</h2>
    <p class="small">
      {{ t(TEXTS.received) }}{{ t(moment(receivedAt)) }}
    </p>
    <template v-if="hasPublicAddress()">
      <QrCode :text="link" :label="t(TEXTS.code)" />
      <p class="small">{{ t(TEXTS.keep) }}</p>
    </template>
    <template v-if="isSaved">
      <p class="small soft">{{ t(TEXTS.saved) }}</p>
      <button type="button" class="quiet" @click="remove">{{ t(TEXTS.remove) }}</button>
    </template>
  </section>
</template>
