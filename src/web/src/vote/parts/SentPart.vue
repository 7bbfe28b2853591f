<script setup lang="ts">
/** Shows where the code was sent, or a countdown. Relatives may share a phone, which gets only one code a minute. */
import SenderNote from '../../base/parts/SenderNote.vue';
import { t } from '../../i18n/index.ts';
import { W as VOTE_TEXTS } from '../words.ts';

/** `wait` is the number of seconds until the code is sent. */
const { phone, wait } = defineProps<{ phone: string; wait: number }>();
</script>

<template>
  <p id="sent-to" role="status">
    {{ wait > 0 ? `${t(VOTE_TEXTS.othersFirst)} ${wait} ${t(VOTE_TEXTS.sendsTo)}` : t(VOTE_TEXTS.sentTo) }}
    <strong class="keep">{{ phone }}</strong>
  </p>
  <SenderNote />
</template>
