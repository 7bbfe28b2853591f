<script setup lang="ts">
/** A dated receipt for a registration or nomination, with a QR code that opens it again. */
import { computed, ref } from 'vue';
import { said } from '../../audit/said.ts';
import { groupedSerial, moment } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import QrCode from '../../base/QrCode.vue';
import { hasPublicAddress } from '../../base/service.ts';
import { linkTo, place } from '../place.ts';
import type { Kept } from './kept.ts';
import './receipt.css';
import { listReceipts, removeReceipt } from './receipts.ts';

const { scope, kept } = defineProps<{ scope: string; kept: Kept; receivedAt: string }>();

const T = {
  heading: said('回执', 'Receipt'),
  received: said('收到时间：', 'Received: '),
  code: said('回执的二维码', 'QR code of the receipt'),
  keep: said(
    '请截图保存。识别这个二维码，就能看结果或撤回，所以不要给别人扫。',
    'Take a screenshot. This QR code lets you see the result or withdraw, so do not let anyone else scan it.',
  ),
  saved: said(
    '这部手机也存了回执，回到这一页就能看。',
    'The receipt is also saved on this phone. Come back to this page to open it.',
  ),
  remove: said('不在这部手机上保存', 'Remove it from this phone'),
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
    <h2 id="receipt">{{ say(T.heading) }} {{ groupedSerial(kept.number) }}</h2>
    <p class="small">{{ say(T.received) }}{{ say(moment(receivedAt)) }}</p>
    <template v-if="hasPublicAddress()">
      <QrCode :text="link" :label="say(T.code)" />
      <p class="small">{{ say(T.keep) }}</p>
    </template>
    <template v-if="isSaved">
      <p class="small soft">{{ say(T.saved) }}</p>
      <button type="button" class="quiet" @click="remove">{{ say(T.remove) }}</button>
    </template>
  </section>
</template>
