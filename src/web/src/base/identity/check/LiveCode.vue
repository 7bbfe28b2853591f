<script setup lang="ts">
/** The digits and QR code of a live check, and whom to show them to. The slot comes before the footer. */
import { Phone } from 'lucide';
import { t, type Bilingual } from '../../../i18n/index.ts';
import AppIcon from '../../parts/AppIcon.vue';
import QrCode from '../../QrCode.vue';
import './check.css';
import { groupSerial, nameWitnesses, toPhoneLink, type CheckOffer } from './offer.ts';
import { TEXTS } from './words.ts';

defineProps<{
  offer: CheckOffer;
  /** Empty until the server has issued it. */
  serial: string;
  /** Replaces the names of the offer's witnesses. */
  who?: Bilingual;
  /** Whether the owner may be far away, and need not go anywhere. */
  isRemote?: boolean;
}>();
</script>

<template>
  <div v-if="serial" class="live-code">
    <p>
      <span class="small soft">{{ t(TEXTS.serial) }}</span>
      <b class="check-serial">{{ groupSerial(serial) }}</b>
    </p>
    <QrCode :text="serial" :label="t(TEXTS.code)" />
  </div>
  <dl class="panel small check-facts">
    <dt>{{ t(TEXTS.who) }}</dt>
    <dd>{{ t(who ?? nameWitnesses(offer)) }}</dd>
    <template v-if="offer.contact && !isRemote">
      <dt>{{ t(TEXTS.where) }}</dt>
      <dd lang="zh-CN">{{ offer.contact.place }}</dd>
    </template>
    <template v-if="offer.contact?.hours">
      <dt>{{ t(TEXTS.when) }}</dt>
      <dd lang="zh-CN">{{ offer.contact.hours }}</dd>
    </template>
    <template v-if="!isRemote">
      <dt>{{ t(TEXTS.bring) }}</dt>
      <dd>{{ t(TEXTS.idAndPhone) }}</dd>
    </template>
  </dl>
  <slot />
  <div v-if="offer.contact" class="foot">
    <a class="button" :href="toPhoneLink(offer.contact)">
      <AppIcon :icon="Phone" />{{ t(TEXTS.call) }}
    </a>
  </div>
</template>
