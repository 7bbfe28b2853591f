<script setup lang="ts">
/** Warns that the SMS provider sends only verification codes. `instead` tells staff what they can do about it. */
import { said, type Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { service } from '../../base/service.ts';

defineProps<{ instead: Said }>();
const CODES_ONLY = said('本网站的短信只能发验证码。', 'This site can only send verification codes by SMS. ');
</script>

<template>
  <p v-if="service.sms?.codes_only" class="panel warn">{{ say(CODES_ONLY) }}{{ say(instead) }}</p>
</template>
