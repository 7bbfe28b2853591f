<script setup lang="ts">
/** Sends the owner to the staff for something that needs a code, on a service without SMS. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import { ask } from '../asked.ts';
import { say } from '../lang.ts';
import { loadOffer, toPhoneLink } from './check/offer.ts';

const { community } = defineProps<{ community: string }>();

const T = {
  why: said(
    '本小区没有开通短信，这件事不能在手机上办。请带上身份证，找工作人员或居委会当面办。',
    'This community does not use SMS, so you cannot do this on your phone. Take your ID card to staff or the residents’ committee.',
  ),
  call: said('打电话', 'Call'),
};

const offerQuery = ask(() => loadOffer(community));
const contact = computed(() => offerQuery.value?.contact);
</script>

<template>
  <p>{{ say(T.why) }}</p>
  <template v-if="contact">
    <p class="panel" lang="zh-CN"><b>{{ contact.name }}</b><br />{{ contact.place }}<br />{{ contact.hours }}</p>
    <a class="button" :href="toPhoneLink(contact)">{{ say(T.call) }} {{ contact.phone }}</a>
  </template>
</template>
