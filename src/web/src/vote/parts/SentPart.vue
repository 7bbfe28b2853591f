<script setup lang="ts">
/** Shows where the code was sent, or a countdown. Relatives may share a phone, which gets only one code a minute. */
import { say } from '../../base/lang.ts';
import SenderNote from '../../base/parts/SenderNote.vue';
import { W } from '../words.ts';

/** `wait` is the number of seconds until the code is sent. */
const { phone, wait } = defineProps<{ phone: string; wait: number }>();
</script>

<template>
  <p id="sent-to" role="status"
    >{{ wait > 0 ? `${say(W.othersFirst)} ${wait} ${say(W.sendsTo)}` : say(W.sentTo) }}
    <strong class="keep">{{ phone }}</strong></p
  >
  <SenderNote />
</template>
