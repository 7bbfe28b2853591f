<script setup lang="ts">
/** Where the code was sent, or when it will be: a phone gets one a minute, and two of a family may share it. */
import { say } from '../../base/lang.ts';
import SenderNote from '../../base/parts/SenderNote.vue';
import { W } from '../words.ts';

/** `wait`: seconds until it is sent. */
const { phone, wait } = defineProps<{ phone: string; wait: number }>();
</script>

<template>
  <p id="sent-to" role="status"
    >{{ wait > 0 ? `${say(W.othersFirst)} ${wait} ${say(W.sendsTo)}` : say(W.sentTo) }}
    <strong class="keep">{{ phone }}</strong></p
  >
  <SenderNote />
</template>
