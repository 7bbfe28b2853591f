<script setup lang="ts">
/** Shows a colleague's invitation as a QR code, or as a link if the service has no public address. */
import { say } from '../../base/lang.ts';
import QrCode from '../../base/QrCode.vue';
import { hasPublicAddress } from '../../base/service.ts';
import CopyButton from '../parts/CopyButton.vue';
import { invitationWords } from '../people/invitation-words.ts';
import { usePlace } from '../work.ts';
import { askToScan, T } from './words.ts';

defineProps<{ name: string; link: string }>();
const { community } = usePlace();
</script>

<template>
  <div v-if="hasPublicAddress()" class="team-invitation">
    <QrCode :text="link" :label="say(askToScan(name))" />
    <p>{{ say(askToScan(name)) }}</p>
    <CopyButton class="small-button" :text="say(invitationWords(community?.name ?? '', 'member', link, name))">{{
      say(T.copyInvitation)
    }}</CopyButton>
  </div>
  <div v-else>
    <a class="small-button" :href="link" target="_blank" rel="noopener">{{ say(T.joinHere) }}</a>
    <p class="hint">{{ say(T.signsOut) }}</p>
  </div>
</template>
