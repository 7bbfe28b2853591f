<script setup lang="ts">
/** Shows how many voters had their phone number entered by staff shortly before the roll was frozen. */
import { count } from '../../base/figures.ts';
import { hasSms } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';

defineProps<{ voters: number }>();
const describeChanges = (voters: number) =>
  bilingual(
    `有 ${count(voters)} 户的手机号，是工作人员在锁定名册前 90 天内登记或更改的。投票的验证码发到这些号码。如果投票时显示的不是您家的号码，请找街道或居委会。`,
    `Phone numbers added or changed by staff in the 90 days before the roll was frozen: ${count(voters)}. Voting codes go to these numbers. If the number shown when you vote is not yours, tell the subdistrict office or residents’ committee.`,
  );
</script>

<template>
  <p v-if="hasSms()" class="panel">{{ t(describeChanges(voters)) }}</p>
</template>
