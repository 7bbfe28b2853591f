<script setup lang="ts">
/** Sends the signatures queued on the phone. Shows how many are left, and which ones the service has refused. */
import { computed, onBeforeUnmount, ref, watch } from 'vue';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import { lastDelivery, listQueued, sendQueued } from './outbox.ts';
import { initiatorPass } from './passes.ts';
import RefusedSignature from './RefusedSignature.vue';
import { describeDelivery, describeQueueSize, describeRefused, TEXTS } from './words.ts';

const RETRY_MS = 15_000;

const { id } = defineProps<{
  id: string;
  /** False while the phone is being handed to neighbours. */
  showsNames: boolean;
}>();
const emit = defineEmits<{ outdated: [] }>();
const refusedSignatures = computed(() => listQueued(id).filter(({ refusal }) => refusal));
const queuedCount = computed(() => listQueued(id).length - refusedSignatures.value.length);
const hasDelivered = ref(false);
watch(lastDelivery, () => {
  hasDelivered.value = true;
  emit('outdated');
});

const send = (): void => void sendQueued(id);
const timer = setInterval(send, RETRY_MS);
addEventListener('online', send);
watch(initiatorPass, send);
onBeforeUnmount(() => {
  clearInterval(timer);
  removeEventListener('online', send);
});
send();
</script>

<template>
  <p v-if="queuedCount > 0" class="panel warn" role="status">
    <b>{{ t(describeQueueSize(queuedCount)) }}</b>
    <br />{{ t(initiatorPass ? TEXTS.sentLater : TEXTS.sentAfterCode) }}
  </p>
  <p v-else-if="hasDelivered" class="panel good" role="status">{{ t(describeDelivery(lastDelivery)) }}</p>
  <template v-if="showsNames && initiatorPass">
    <RefusedSignature v-for="signature in refusedSignatures" :key="signature.key" :signature="signature" />
  </template>
  <p v-else-if="refusedSignatures.length > 0" class="panel bad" role="status">
    {{ t(describeRefused(refusedSignatures.length)) }}
  </p>
  <p v-if="!initiatorPass && queuedCount + refusedSignatures.length > 0">
    <a class="button" :href="linkTo('petitions', 'mine')">{{ t(TEXTS.getCode) }}</a>
  </p>
</template>
