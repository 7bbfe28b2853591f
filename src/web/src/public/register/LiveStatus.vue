<script setup lang="ts">
/** Shows the digits that staff need to approve a registration live, and replaces them before they expire. */
import { Camera, FileQuestion, ScanLine } from 'lucide';
import { computed, shallowRef } from 'vue';
import LiveCode from '../../base/identity/check/LiveCode.vue';
import { nameWitnesses } from '../../base/identity/check/offer.ts';
import { requestCheck, usePolling } from '../../base/identity/check/request.ts';
import { findHindrance } from '../../base/identity/check/state.ts';
import GoRow from '../../base/parts/GoRow.vue';
import type { Schema } from '../../base/query.ts';
import { serviceNow } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import FocusedHeading from '../parts/FocusedHeading.vue';
import OwnerLine from './OwnerLine.vue';
import ProofPart from './ProofPart.vue';
import { APPROVALS_WITHOUT_SLIP, refresh, type Enrolment, type Registration, type Registry } from './registry.ts';
import { TEXTS as SHARED_TEXTS } from './words.ts';

const { registry, registration } = defineProps<{ registry: Registry; registration: Registration }>();
defineEmits<{ way: [Enrolment['way']]; retake: [] }>();

/** Staff need this long to enter digits that the owner has just read out. */
const RENEW_BEFORE_MS = 120_000;

const TEXTS = {
  heading: bilingual('请工作人员核对', 'Ask staff to check your ID'),
  headingForTwo: bilingual('请两位工作人员核对', 'Ask two staff members to check your ID'),
  how: bilingual('见面或通话时，打开这一页。', 'Open this page when you meet staff or are on a call with them.'),
  byVideo: bilingual(
    '当面或视频都行，两位可以同时看。到时出示身份证，打开这一页。',
    'Meet them in person or by video, together if you like. Show your ID card, and open this page.',
  ),
  anyone: bilingual('任意一位工作人员', 'Any staff member'),
  another: bilingual('另一位工作人员', 'Another staff member'),
  anyTwo: bilingual('任意两位工作人员', 'Any two staff members'),
  hasSlip: bilingual('我能拿到通知单', 'I can get my slip after all'),
  toPhoto: bilingual('改成拍照登记', 'Register with a photo instead'),
};
const describeCount = (count: number): Bilingual =>
  bilingual(
    `已有 ${count} 位核对过，还差 ${APPROVALS_WITHOUT_SLIP - count} 位。`,
    `Checked by ${count} of ${APPROVALS_WITHOUT_SLIP} so far.`,
  );

const request = shallowRef<Schema<'CheckRequest'>>();
const problem = usePolling(async () => {
  if (request.value && serviceNow() < Date.parse(request.value.expires_at) - RENEW_BEFORE_MS) return refresh(registry);
  request.value = await requestCheck(registry.community, { key: registration.key });
});

const { offer } = registry;
const enrolment = computed(() => registration.enrolment);
const hasNoSlip = computed(() => enrolment.value.way === 'no_slip');
const checks = computed(() => enrolment.value.own?.checks.filter(({ state }) => state === 'valid') ?? []);
/** Why an earlier approval does not count. */
const hindrance = computed(() => checks.value.map(findHindrance).find(Boolean));

const who = computed(() => {
  const barred = checks.value.map(({ witness }) => witness);
  const names = [...new Set([...offer.reviewers, ...offer.witnesses])].filter((name) => !barred.includes(name));
  if (!hasNoSlip.value || enrolment.value.live_approvals > 0) {
    if (names.length > 0) return nameWitnesses({ witnesses: names });
    return barred.length > 0 ? TEXTS.another : TEXTS.anyone;
  }

  if (names.length < APPROVALS_WITHOUT_SLIP) return TEXTS.anyTwo;
  if (names.length === APPROVALS_WITHOUT_SLIP)
    return bilingual(`${names[0]}和${names[1]}`, `${names[0]} and ${names[1]}`);
  return bilingual(`${names.join('、')}中的两位`, `Two of ${names.join(', ')}`);
});
</script>

<template>
  <div>
    <FocusedHeading :key="enrolment.way">{{ t(hasNoSlip ? TEXTS.headingForTwo : TEXTS.heading) }}</FocusedHeading>
    <OwnerLine :registration="registration" />
    <p v-if="hindrance" class="panel warn small">{{ t(hindrance) }}</p>
    <p class="small">{{ t(hasNoSlip ? TEXTS.byVideo : TEXTS.how) }}</p>
    <p v-if="hasNoSlip" class="panel good small" role="status">
      <b>{{ t(describeCount(enrolment.live_approvals)) }}</b>
    </p>
    <div v-else-if="offer.gives_links" class="register-others">
      <GoRow :icon="FileQuestion" :label="SHARED_TEXTS.noSlip" @click="$emit('way', 'no_slip')" />
    </div>
    <p v-if="problem" class="panel warn small" role="alert">{{ problem.message }}</p>
    <ProofPart v-if="offer.needs_proof" :registry="registry" :registration="registration" />
    <LiveCode :offer="offer" :serial="request?.serial ?? ''" :who="who" :is-remote="hasNoSlip">
      <ProofPart v-if="!offer.needs_proof" :registry="registry" :registration="registration" />
      <div class="register-others">
        <GoRow
          v-if="hasNoSlip"
          :icon="ScanLine"
          :label="TEXTS.hasSlip"
          @click="$emit('way', enrolment.has_photo && offer.takes_photos ? 'photo' : 'live')"
        />
        <GoRow
          v-else-if="offer.takes_photos && enrolment.own?.code"
          :icon="Camera"
          :label="TEXTS.toPhoto"
          @click="$emit('retake')"
        />
      </div>
      <slot />
    </LiveCode>
  </div>
</template>
