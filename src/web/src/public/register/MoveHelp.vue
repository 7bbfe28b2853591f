<script setup lang="ts">
/** Tells an owner with a new phone to open the receipt there. */
import { Search } from 'lucide';
import { useHead } from '../../base/frame.ts';
import GoRow from '../../base/parts/GoRow.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { W as CLAIM_TEXTS } from '../claims/words.ts';
import FocusedHeading from '../parts/FocusedHeading.vue';
import type { Kept } from '../parts/kept.ts';
import SavedReceipts from '../parts/SavedReceipts.vue';
import { linkTo, place } from '../place.ts';

defineProps<{ community: string }>();
const emit = defineEmits<{ receipt: [Kept]; start: []; back: [] }>();

const TEXTS = {
  title: bilingual('换到这部手机', 'Move here'),
  heading: bilingual('请扫回执上的二维码', 'Scan the QR code on your receipt'),
  how: bilingual(
    '用这部手机扫登记时保存的回执图片，再填手写纸条上的 6 位数字。',
    'Use this phone to scan the receipt that you saved. Then enter the six digits from your handwritten note.',
  ),
  start: bilingual('没有回执或纸条，重新登记', 'I have no receipt or note'),
};

useHead(() => ({ title: TEXTS.title, back: () => emit('back') }));
</script>

<template>
  <div class="task register">
    <FocusedHeading>{{ t(TEXTS.heading) }}</FocusedHeading>
    <p>{{ t(TEXTS.how) }}</p>
    <SavedReceipts :scope="community" @found="emit('receipt', $event)" />
    <div class="register-others">
      <GoRow :icon="Search" :label="CLAIM_TEXTS.mine" :href="linkTo(place.part, 'find')" />
    </div>
    <div class="foot">
      <button type="button" class="button" @click="emit('start')">{{ t(TEXTS.start) }}</button>
    </div>
  </div>
</template>
