<script setup lang="ts">
/** Shows where a registration stands and what its owner can do next, on the phone that holds or held its key. */
import { Ellipsis, House, IdCard, Users } from 'lucide';
import { computed, onBeforeUnmount, ref } from 'vue';
import { useForm } from '../../base/form.ts';
import { useHead } from '../../base/frame.ts';
import { saveIdentity, toAddress } from '../../base/identity/identity.ts';
import { signInWithRegistration } from '../../base/identity/registrations.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import GoRow from '../../base/parts/GoRow.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { dropSecondTap } from '../../vote/taps.ts';
import EndedStatus from './EndedStatus.vue';
import LiveStatus from './LiveStatus.vue';
import ReceiptStatus from './ReceiptStatus.vue';
import { changeWay, leave, refresh, withdraw, type Enrolment, type Registration, type Registry } from './registry.ts';
import RetakeStatus from './RetakeStatus.vue';
import { announceNewCode } from './view.ts';
import { TEXTS as SHARED_TEXTS } from './words.ts';

const { registry, registration, afterLeaving } = defineProps<{
  registry: Registry;
  registration: Registration;
  /** This cannot be an event, because the component is gone as soon as its registration is. */
  afterLeaving: (next: 'start' | 'list' | 'withdrawn') => void;
}>();
const emit = defineEmits<{ retake: [photo?: Blob]; another: [] }>();

const TEXTS = {
  myHome: bilingual('打开“我家”', 'Open My Home'),
  switchOwner: bilingual('换一位业主', 'Switch to another owner'),
  manage: bilingual('撤回或移除', 'Withdraw or remove'),
  withdraw: bilingual('撤回登记', 'Withdraw registration'),
  withdrawEffect: bilingual(
    '撤回以后，这份登记不能再用来投票。还没用它打开过选票的，身份证照片立即删除。已经投的票仍然有效。',
    'You can then no longer vote with this registration. Unless it has opened a ballot, your ID photo is erased at once. A vote that you have cast still counts.',
  ),
  withdrawSure: bilingual('确定撤回', 'Yes, withdraw it'),
  remove: bilingual('从这部手机移除', 'Remove from this phone'),
  removeEffect: bilingual(
    '登记仍然有效。以后再用，要有回执图片和手写的纸条，或者重新登记。',
    'The registration stays valid. To use it again, you need its receipt and your handwritten note, or you can register again.',
  ),
  removeSure: bilingual('确定移除', 'Yes, remove it'),
};

const { sending, problem, send } = useForm();
const confirming = ref<'withdraw' | 'remove'>();

const screen = computed(() => {
  const { stage, way } = registration.enrolment;
  if (stage === 'moved' || stage === 'ended') return 'ended';
  if (stage === 'rejected' || stage === 'needs_photo') return 'retake';
  // Staff can check an owner live while the owner's documents are still in the queue.
  return stage === 'needs_live_check' || (stage === 'in_review' && way !== 'photo') ? 'live' : 'receipt';
});
useHead(() => ({ isEnd: screen.value === 'receipt' }));

const chooseWay = (way: Enrolment['way']): Promise<void> => send(() => changeWay(registry, registration, way));

const openHome = (): Promise<void> =>
  send(async () => {
    await signInWithRegistration(registry.community, registration);
    location.assign(`/e/${registry.community}#/me`);
  });

const restart = (): Promise<void> =>
  send(async () => {
    saveIdentity(registry.community, { unit: toAddress(registration.claim.unit), name: registration.name });
    // A returned registration would otherwise stay on the reviewers' list, with its photo.
    await (registration.enrolment.stage === 'rejected' ? withdraw : leave)(registry, registration);
    afterLeaving('start');
    if (registration.enrolment.has_photo) announceNewCode();
  });

const confirm = (): Promise<void> =>
  send(async () => {
    const isWithdrawal = confirming.value === 'withdraw';
    await (isWithdrawal ? withdraw : leave)(registry, registration);
    afterLeaving(isWithdrawal ? 'withdrawn' : 'list');
  });

/** The event for opening can arrive after her next tap. */
function cancelIfClosed({ target }: Event): void {
  if (!(target as HTMLDetailsElement).open) confirming.value = undefined;
}

/** WeChat keeps a page open for days. If this fails, the last known status stays. */
function refreshIfVisible(): void {
  if (!document.hidden) refresh(registry).catch(() => undefined);
}
document.addEventListener('visibilitychange', refreshIfVisible);
onBeforeUnmount(() => document.removeEventListener('visibilitychange', refreshIfVisible));

const SCREENS = { ended: EndedStatus, retake: RetakeStatus, live: LiveStatus, receipt: ReceiptStatus };
</script>

<template>
  <component
    :is="SCREENS[screen]"
    class="task register"
    :registry="registry"
    :registration="registration"
    @click.capture="dropSecondTap"
    @way="chooseWay"
    @retake="emit('retake', $event)"
    @restart="restart"
  >
    <FormProblem :problem="problem" />
    <div class="register-others">
      <GoRow v-if="registration.enrolment.own?.opens_home" :icon="IdCard" :label="TEXTS.myHome" @click="openHome" />
      <GoRow
        :icon="Users"
        :label="registry.held.length > 1 ? TEXTS.switchOwner : SHARED_TEXTS.another"
        @click="emit('another')"
      />
      <GoRow :icon="House" :label="SHARED_TEXTS.home" href="#/" />
    </div>
    <FoldPart class="small" :title="t(TEXTS.manage)" :icon="Ellipsis" @toggle="cancelIfClosed">
      <template v-if="confirming">
        <p role="alert">{{ t(confirming === 'remove' ? TEXTS.removeEffect : TEXTS.withdrawEffect) }}</p>
        <button type="button" class="button danger" :disabled="sending" @click="confirm">
          {{ t(confirming === 'remove' ? TEXTS.removeSure : TEXTS.withdrawSure) }}
        </button>
      </template>
      <template v-else>
        <button v-if="registration.enrolment.own" type="button" class="button" @click="confirming = 'withdraw'">
          {{ t(TEXTS.withdraw) }}
        </button>
        <button type="button" class="button" @click="confirming = 'remove'">{{ t(TEXTS.remove) }}</button>
      </template>
    </FoldPart>
  </component>
</template>
