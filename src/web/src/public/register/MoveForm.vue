<script setup lang="ts">
/** A registration as another phone sees it. With the receipt and the handwritten code, it can move there. */
import { Smartphone } from 'lucide';
import { computed, ref } from 'vue';
import { fetchJson } from '../../base/api.ts';
import CodeField from '../../base/CodeField.vue';
import { groupedSerial, room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { useHead } from '../../base/frame.ts';
import { toAddress } from '../../base/identity/identity.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { toClaimRoute } from '../claims/claims.ts';
import FocusedHeading from '../parts/FocusedHeading.vue';
import { withSecret, type Kept } from '../parts/kept.ts';
import './register.css';
import { MAX_HELD, refresh, type Enrolment, type Registry } from './registry.ts';
import { STAGES, TEXTS as SHARED_TEXTS } from './words.ts';

const { registry, claim, enrolment, receipt } = defineProps<{
  registry: Registry;
  claim: Schema<'ClaimState'>;
  enrolment: Enrolment;
  /** Unset if the registration was found with an SMS code or in My Home. */
  receipt: Kept | undefined;
}>();
const emit = defineEmits<{ restart: []; close: [] }>();

const CODE_LENGTH = 6;

const TEXTS = {
  move: bilingual('换到这部手机', 'Move to this phone'),
  title: bilingual('换到这部手机', 'Move here'),
  whichCode: bilingual('纸条上写的数字是？', 'What are the digits on your note?'),
  status: bilingual('这份登记不在这部手机上', 'This registration is not on this phone'),
  code: bilingual('登记时抄的 6 位数字', 'The six digits that you copied'),
  incomplete: bilingual('请填 6 位数字', 'Enter all six digits'),
  afterMove: bilingual('换过来以后，', 'After the move,'),
  effect: bilingual('原来的手机就不能投票了。', 'your old phone can no longer vote.'),
  needsSlip: bilingual(
    '没有通知单的，换过来还要两位工作人员再核对一次。',
    'Without a slip, two staff members must then check you again.',
  ),
  lost: bilingual('纸条找不到了，重新登记', 'I have lost the note. Register again'),
  full: bilingual(
    `这部手机已经有 ${MAX_HELD} 位业主。要换过来，请先移除一位。`,
    `This phone already holds ${MAX_HELD} owners. Remove one before you move another here.`,
  ),
  useOldPhone: bilingual(
    '请用登记时的手机办。要用这部手机投票，请重新登记。',
    'Use the phone that you registered with. To vote on this one, register again.',
  ),
  orScan: bilingual(
    '有回执和手写纸条的，扫回执就能换过来。',
    'If you have the receipt and your note, scan the receipt to move it here.',
  ),
};

const code = ref('');
const isIncomplete = ref(false);
const { sending, problem, send } = useForm();

const hasNote = enrolment.stage !== 'ended' && (enrolment.has_photo || enrolment.way === 'photo');
const isFull = registry.held.filter((held) => held.claim.number !== claim.number).length >= MAX_HELD;
const canMove = receipt !== undefined && hasNote && !isFull;
const wrongCode = computed(() => (problem.value?.code === 'move_code_wrong' ? problem.value.message : undefined));

async function move(): Promise<void> {
  isIncomplete.value = code.value.length < CODE_LENGTH;
  if (!receipt || isIncomplete.value) return;

  await send(async () => {
    const body = { code: code.value };
    await fetchJson(`${toClaimRoute(receipt)}/move`, { body, headers: withSecret(receipt), withCookies: true });
    await refresh(registry);
  });
}

useHead(() => ({ title: canMove ? TEXTS.title : SHARED_TEXTS.title, back: () => emit('close') }));
</script>

<template>
  <form class="task register" novalidate @submit.prevent="move">
    <FocusedHeading>{{ t(canMove ? TEXTS.whichCode : TEXTS.status) }}</FocusedHeading>
    <p class="register-sub">
      {{ t(room(toAddress(claim.unit))) }}{{ ' ' }}
      <span class="tag" :class="STAGES[enrolment.stage].tone">{{ t(STAGES[enrolment.stage].name) }}</span>
      <br />{{ t(SHARED_TEXTS.receiptNumber) }}
      <code><b>{{ groupedSerial(claim.number) }}</b></code>
    </p>
    <template v-if="canMove">
      <CodeField
        v-model="code"
        :label="t(TEXTS.code)"
        :boxes="CODE_LENGTH"
        is-numeric
        :wrong="isIncomplete ? t(TEXTS.incomplete) : wrongCode"
        @input="isIncomplete = false"
      />
      <FormProblem :problem="wrongCode ? undefined : problem" />
      <p class="note">
        <AppIcon :icon="Smartphone" />
        <span>
          {{ t(TEXTS.afterMove) }}<br />{{ t(TEXTS.effect) }}
          {{ enrolment.way === 'no_slip' ? t(TEXTS.needsSlip) : '' }}
        </span>
      </p>
      <p class="centre"><button type="button" class="quiet" @click="emit('restart')">{{ t(TEXTS.lost) }}</button></p>
      <div class="foot"><button type="submit" class="button main" :disabled="sending">{{ t(TEXTS.move) }}</button></div>
    </template>
    <template v-else>
      <p v-if="isFull">{{ t(TEXTS.full) }}</p>
      <p v-else-if="enrolment.stage !== 'ended'">{{ t(TEXTS.useOldPhone) }} {{ hasNote ? t(TEXTS.orScan) : '' }}</p>
      <div class="foot">
        <button type="button" class="button" @click="emit('restart')">{{ t(SHARED_TEXTS.again) }}</button>
      </div>
    </template>
  </form>
</template>
