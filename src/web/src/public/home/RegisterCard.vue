<script setup lang="ts">
/** Shows the reader's own registration. Without SMS codes, it invites everybody else, who could not vote by phone. */
import { hasPublicAddress, hasSms } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { linkTo } from '../place.ts';
import OwnRegistrations from '../register/OwnRegistrations.vue';

defineProps<{ community: string }>();

const TEXTS = {
  how: bilingual('登记一次，就能用手机投票。', 'Register once, and you can vote on your own phone.'),
  start: bilingual('去登记', 'Register'),
};
</script>

<template>
  <OwnRegistrations :community="community">
    <div v-if="hasPublicAddress() && !hasSms()" class="card">
      <p>{{ t(TEXTS.how) }}</p>
      <a class="button" :href="linkTo('claims')">{{ t(TEXTS.start) }}</a>
    </div>
  </OwnRegistrations>
</template>
