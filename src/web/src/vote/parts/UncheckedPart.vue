<script setup lang="ts">
/** Tells a voter what to do if their phone has no in-person check for this slip. */
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import NewOwnerLink from '../../base/identity/check/NewOwnerLink.vue';
import { describeEndedCheck } from '../../base/identity/check/state.ts';
import { say } from '../../base/lang.ts';
import type { Poll } from '../voting.ts';
import { startCheck } from './start-check.ts';
import WitnessNames from './WitnessNames.vue';

defineProps<{ poll: Poll; ended: readonly Schema<'EndedSignIn'>[] }>();
defineEmits<{ once: [] }>();

const T = {
  checked: said('已经核验过？', 'Already checked?'),
  samePhone: said(
    '请用当时那部手机再扫一次通知单。当时用的微信，就还用微信。',
    'Scan the slip again with the same phone. If you used WeChat then, use it now.',
  ),
  notChecked: said('没核验过，或换了手机？', 'Not checked, or a new phone?'),
  bringId: said('带上身份证，找工作人员核验。', 'Take your ID card to a member of staff.'),
  start: said('去当面核验', 'Get my ID checked'),
  once: said('借的手机？只核验这一次', 'Borrowed phone? Check my ID for this poll only'),
};
</script>

<template>
  <template v-for="{ id, name, check } in ended" :key="id">
    <p v-if="check" class="panel warn small" role="status">{{ say(describeEndedCheck(name, check)) }}</p>
  </template>
  <p class="card"><b>{{ say(T.checked) }}</b><br /><span class="small">{{ say(T.samePhone) }}</span></p>
  <div class="card">
    <p><b>{{ say(T.notChecked) }}</b><br /><span class="small">{{ say(T.bringId) }}</span></p>
    <WitnessNames :community="poll.community" />
  </div>
  <button type="button" class="quiet" @click="$emit('once')">{{ say(T.once) }}</button>
  <NewOwnerLink :community="poll.community" />
  <div class="foot">
    <button type="button" class="button main" @click="startCheck(poll)">{{ say(T.start) }}</button>
  </div>
</template>
