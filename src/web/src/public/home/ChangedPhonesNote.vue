<script setup lang="ts">
/** Tells how many voters get their codes at a number that the staff entered shortly before the roll was frozen. */
import { said } from '../../audit/said.ts';
import { count } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { hasSms } from '../../base/service.ts';

defineProps<{ voters: number }>();
const words = (voters: number) =>
  said(
    `有 ${count(voters)} 户的手机号，是工作人员在锁定名册前 90 天内登记或更改的。投票的验证码发到这些号码。如果投票时显示的不是您家的号码，请找街道或居委会。`,
    `Homes whose phone number the staff gave or changed in the 90 days before the roll was frozen: ${count(voters)}. Codes for voting go to these numbers. If the number shown when you vote is not yours, tell the subdistrict office or residents’ committee.`,
  );
</script>

<template>
  <p v-if="hasSms()" class="panel">{{ say(words(voters)) }}</p>
</template>
