<script setup lang="ts">
/** Shows a colleague's invitation as a QR code, or as a link if the service has no public address. */
import QrCode from '../../base/QrCode.vue';
import { hasPublicAddress } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import CopyButton from '../parts/CopyButton.vue';
import { invitationWords } from '../people/invitation-words.ts';
import { usePlace } from '../work.ts';
import { askToScan, TEXTS } from './words.ts';
import './team.css';

const { grant = 'member' } = defineProps<{ name: string; link: string; grant?: 'member' | 'canvasser' }>();
const { community } = usePlace();
</script>

<template>
  <div v-if="hasPublicAddress()" class="team-invitation">
    <QrCode :text="link" :label="t(askToScan(name))" />
    <p>{{ t(askToScan(name)) }}</p>
    <CopyButton class="small-button" :text="t(invitationWords(community?.name ?? '', grant, link, name))">
      {{ t(TEXTS.copyInvitation) }}
    </CopyButton>
  </div>
  <div v-else>
    <a class="small-button" :href="link" target="_blank" rel="noopener">{{ t(TEXTS.joinHere) }}</a>
    <p class="hint">{{ t(TEXTS.signsOut) }}</p>
  </div>
</template>
