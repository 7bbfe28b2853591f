<script setup lang="ts">
/** Sends the owner to the staff for something that needs a code, on a service without SMS. */
import { computed } from 'vue';
import { bilingual, t } from '../../i18n/index.ts';
import { useQuery } from '../query.ts';
import { loadOffer, toPhoneLink } from './check/offer.ts';

const { community } = defineProps<{ community: string }>();

const TEXTS = {
  why: bilingual(
    '本小区没有开通短信，这件事不能在手机上办。请带上身份证，找工作人员或居委会当面办。',
    'This community does not use SMS, so you cannot do this on your phone. Take your ID card to staff or the residents’ committee.',
  ),
  call: bilingual('打电话', 'Call'),
};

const offerQuery = useQuery(() => loadOffer(community));
const contact = computed(() => offerQuery.value?.contact);
</script>

<template>
  <p>{{ t(TEXTS.why) }}</p>
  <template v-if="contact">
    <p class="panel" lang="zh-CN">
      <b>{{ contact.name }}</b>
      <br />{{ contact.place }}<br />{{ contact.hours }}
    </p>
    <a class="button" :href="toPhoneLink(contact)">{{ t(TEXTS.call) }} {{ contact.phone }}</a>
  </template>
</template>
