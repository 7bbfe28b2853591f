<script setup lang="ts">
/** Warns that the SMS provider sends only verification codes. `instead` tells staff what they can do about it. */
import { service } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';

defineProps<{ instead: Bilingual }>();
const CODES_ONLY = bilingual('本网站的短信只能发验证码。', 'This site can only send verification codes by SMS. ');
</script>

<template>
  <p v-if="service.sms?.codes_only" class="panel warn">
    {{ t(CODES_ONLY) }}{{ t(instead) }}
  </p>
</template>
