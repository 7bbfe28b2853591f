<script setup lang="ts">
/** Tells a voter what to do if their phone has no in-person check for this slip. */
import NewOwnerLink from '../../base/identity/check/NewOwnerLink.vue';
import { describeEndedCheck } from '../../base/identity/check/state.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import type { Poll } from '../voting.ts';
import { startCheck } from './start-check.ts';
import WitnessNames from './WitnessNames.vue';

defineProps<{ poll: Poll; ended: readonly Schema<'EndedSignIn'>[] }>();
defineEmits<{ once: [] }>();

const TEXTS = {
  checked: bilingual('已经核验过？', 'Already checked?'),
  samePhone: bilingual(
    '请用当时那部手机再扫一次通知单。当时用的微信，就还用微信。',
    'Scan the slip again with the same phone. If you used WeChat then, use it now.',
  ),
  notChecked: bilingual('没核验过，或换了手机？', 'Not checked, or a new phone?'),
  bringId: bilingual('带上身份证，找工作人员核验。', 'Take your ID card to a member of staff.'),
  start: bilingual('去当面核验', 'Get my ID checked'),
  once: bilingual('借的手机？只核验这一次', 'Borrowed phone? Check my ID for this poll only'),
};
</script>

<template>
  <template v-for="{ id, name, check } in ended" :key="id">
    <p v-if="check" class="panel warn small" role="status">{{ t(describeEndedCheck(name, check)) }}</p>
  </template>
  <p class="card">
    <b>{{ t(TEXTS.checked) }}</b>
    <br />
    <span class="small">{{ t(TEXTS.samePhone) }}</span>
  </p>
  <div class="card">
    <p>
      <b>{{ t(TEXTS.notChecked) }}</b>
      <br />
      <span class="small">{{ t(TEXTS.bringId) }}</span>
    </p>
    <WitnessNames :community="poll.community" />
  </div>
  <button type="button" class="quiet" @click="$emit('once')">{{ t(TEXTS.once) }}</button>
  <NewOwnerLink :community="poll.community" />
  <div class="foot">
    <button type="button" class="button main" @click="startCheck(poll)">{{ t(TEXTS.start) }}</button>
  </div>
</template>
