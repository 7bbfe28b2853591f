<script setup lang="ts">
/** Shows its slot once an owner is signed in. Until then, it shows the sign-in step, which has its own heading. */
import { computed, defineAsyncComponent, nextTick, reactive, ref, watch, watchEffect } from 'vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { fetchJson, Refused } from '../api.ts';
import { keepDraft } from '../draft.ts';
import { day, moment, room, short } from '../figures.ts';
import type { Form } from '../form.ts';
import type { Schema } from '../query.ts';
import { hasPublicAddress, hasSms } from '../service.ts';
import { COMMON_TEXTS } from '../words.ts';
import { describeEndedCheck } from './check/state.ts';
import { toAddress, type Address, type ClaimedIdentity, type IdentityProof, type FallbackOption } from './identity.ts';
import IdentityForm from './IdentityForm.vue';
import OwnerChoice from './OwnerChoice.vue';
import { useSession, type Session, type SignedInOwner } from './session.ts';

/** `expired` means that the server rejected the owner token, and `other_owner` that someone else wants to sign in. */
type Reason = 'expired' | 'other_owner';

const { community, needs, ways, advice } = defineProps<{
  community: string;
  /** The required level of sign-in. `fresh` requires a code or a check from the past hour, even on a remembered phone. */
  needs: 'remembered' | 'code_or_check' | 'fresh' | 'fresh_check' | 'code';
  /** Overrides the fallback options offered when no code arrives. */
  ways?: readonly FallbackOption[] | undefined;
  /** Advice shown above the fallback options. */
  advice?: Bilingual | undefined;
}>();
const emit = defineEmits<{ otherOwner: [] }>();
defineSlots<{
  default(props: {
    pass: string;
    name: string;
    flat: Address;
    hasCode: boolean;
    leave: (reason: Reason) => void;
  }): unknown;
}>();

const CheckSignIn = defineAsyncComponent(() => import('./check/CheckSignIn.vue'));

const TEXTS = {
  byCheck: bilingual('不用短信，改用当面核验', 'Show staff your ID instead'),
  remember: bilingual('记住这部手机', 'Remember this phone'),
  notIfBorrowed: bilingual('借别人的手机，不要勾', 'Do not choose this on a borrowed phone'),
  expired: bilingual(
    '时间久了，请再验证一次。您填的内容还在。',
    'Your session has expired. Please sign in again. What you wrote is still here.',
  ),
  needsCode: bilingual('这件事要再收一次验证码', 'You need a new code'),
  outage: bilingual('可以过一会儿再试，或者找工作人员当面办。', 'Try again later, or see the staff in person.'),
};

const session = useSession(community);
const options = reactive({ shouldRemember: false, isAdding: false });
keepDraft('owner.options', options);
const hasExpired = ref(false);
const isRenewing = ref(false);

function isEnough({ hasCode, isFresh, check }: SignedInOwner): boolean {
  return {
    remembered: true,
    code_or_check: hasCode || check !== undefined,
    fresh: isFresh,
    fresh_check: isFresh && check !== undefined,
    code: hasCode,
  }[needs];
}

const owner = computed(() => (session.owner && isEnough(session.owner) ? session.owner : undefined));
const mustChoose = computed(() => !session.owner && session.remembered.length > 0 && !options.isAdding);

/** A check signs in the owner's own phone, so staff cannot offer one if phones cannot reach the service. */
const offersCheck = computed(() => needs !== 'code' && hasPublicAddress());
const offersCode = computed(() => needs !== 'fresh_check' && hasSms());

const isChecking = ref(false);
watchEffect(() => {
  const mustSignIn = !session.isLoading && !isRenewing.value && !owner.value && !mustChoose.value;
  if (mustSignIn && offersCheck.value && !offersCode.value) isChecking.value = true;
});

// What one owner has typed must not be sent in the name of another who is checked instead.
watch(
  () => session.owner?.id,
  (id, previous) => {
    if (isChecking.value && id && previous) emit('otherOwner');
  },
);

function closeCheck(): void {
  isChecking.value = false;
  options.isAdding = false;
}

function describeEndedSignIn({ name, unit, reason, changed_at, check }: Session['ended'][number]): Bilingual {
  if (check) return describeEndedCheck(name, check);
  if (changed_at) {
    const { zh, en } = day(changed_at);
    return bilingual(
      `${name}在名册上的手机号，${zh}改过，请重新验证。不是您要改的，请马上找居委会或街道。`,
      `${name}’s phone number was changed on ${en}. Please sign in again. If you did not request this, tell the residents’ committee or the subdistrict office at once.`,
    );
  }
  if (reason !== 'roll_changed')
    return bilingual(`${name}已经退出，请重新验证。`, `${name} was signed out. Please sign in again.`);

  const flat = room(toAddress(unit));
  return bilingual(
    `名册上${flat.zh}的业主有变动，${name}要重新验证。`,
    `The owners of ${flat.en} have changed, so ${name} must sign in again.`,
  );
}

const isRemembered = ({ unit, name }: ClaimedIdentity): boolean =>
  session.remembered.some((known) => known.name === name && room(known.unit).zh === room(unit).zh);

const route = `communities/${encodeURIComponent(community)}/owner/code` as const;

function describeLimit(until: string): Bilingual {
  // The time is shown without seconds, so it is rounded up.
  const { zh, en } = short(moment(Date.parse(until) + 60_000));
  return bilingual(
    `您的手机号收的验证码太多，这次没有发。可能有人填了您的房号和姓名。请在 ${zh} 以后再试，或者找工作人员当面办。`,
    `No code was sent, because too many have been sent to your phone. Someone else may have entered your flat and name. Try again after ${en}, or see the staff in person.`,
  );
}

function checkSent(sent: Schema<'OwnerCodeSent'>): Schema<'OwnerCodeSent'> {
  if (sent.limited_until) throw new Refused('phone_busy', t(describeLimit(sent.limited_until)), 429);
  return sent;
}

// The cookie gives a remembered owner an allowance of codes that nobody else can use up.
const sendCode = (body: ClaimedIdentity, key: Form['key']) =>
  fetchJson(route, { body, headers: key(body), withCookies: true }).then(checkSent);
const resendCode = (body: ClaimedIdentity, key: Form['key']) =>
  fetchJson(`${route}/again`, { body, headers: key(body), withCookies: true }).then(checkSent);

async function signIn(proof: IdentityProof, key: Form['key']): Promise<void> {
  const previous = session.owner?.id;
  await session.signIn(proof, options.shouldRemember, key);

  Object.assign(options, { shouldRemember: false, isAdding: false });
  hasExpired.value = false;
  if (previous && previous !== session.owner?.id) emit('otherOwner');
}

function leave(reason: Reason): void {
  hasExpired.value = reason === 'expired';
  if (reason === 'other_owner') {
    session.choose();
    emit('otherOwner');
  } else {
    // Remount the slot, so that it reloads its data with the new token.
    isRenewing.value = true;
    void session.renew().then(() => (isRenewing.value = false));
  }
}

// The sign-in heading had the focus, so move it to the new screen's heading.
watch(
  () => !isChecking.value && owner.value?.id,
  async (id) => {
    if (!id) return;
    await nextTick();
    scrollTo(0, 0);
    document.querySelector<HTMLElement>('main h1')?.focus();
  },
);
</script>

<template>
  <p v-if="isRenewing || (session.isLoading && !owner)" class="soft" role="status">{{ t(COMMON_TEXTS.waiting) }}</p>
  <CheckSignIn
    v-else-if="isChecking"
    :community="community"
    :is-for-action="needs === 'fresh' || needs === 'fresh_check'"
    :back="offersCode || options.isAdding ? closeCheck : undefined"
    @done="closeCheck"
  >
    <p v-for="ended in session.ended" :key="ended.id" class="panel warn small" role="status">
      {{ t(describeEndedSignIn(ended)) }}
    </p>
  </CheckSignIn>
  <template v-else-if="owner">
    <!-- The key remounts the slot when the owner changes. A `name` attribute would select a named slot. -->
    <template v-for="{ id, pass, name, unit, hasCode } in [owner]" :key="id">
      <slot v-bind="{ pass, name, flat: unit, hasCode, leave }" />
    </template>
  </template>
  <OwnerChoice
    v-else-if="mustChoose"
    :owners="session.remembered"
    @choose="session.choose"
    @add="options.isAdding = true"
  >
    <p v-for="ended in session.ended" :key="ended.id" class="panel warn small" role="status">
      {{ t(describeEndedSignIn(ended)) }}
    </p>
  </OwnerChoice>
  <IdentityForm
    v-else
    draft="owner"
    :community="community"
    :heading="session.owner && TEXTS.needsCode"
    :ways="ways"
    :send-code="sendCode"
    :resend-code="resendCode"
    :submit="signIn"
  >
    <p v-for="ended in session.ended" :key="ended.id" class="panel warn small" role="status">
      {{ t(describeEndedSignIn(ended)) }}
    </p>
    <p v-if="hasExpired && session.ended.length === 0" class="panel warn small" role="status">{{ t(TEXTS.expired) }}</p>
    <template #after="{ claim }">
      <label v-if="!isRemembered(claim)" class="remember">
        <input v-model="options.shouldRemember" type="checkbox" />
        <span><b>{{ t(TEXTS.remember) }}</b> <span class="small soft">{{ t(TEXTS.notIfBorrowed) }}</span></span>
      </label>
    </template>
    <template v-if="advice" #no-code><p class="small">{{ t(advice) }}</p></template>
    <template v-if="offersCheck" #alternative>
      <button type="button" class="quiet" @click="isChecking = true">{{ t(TEXTS.byCheck) }}</button>
    </template>
    <template #outage>{{ t(TEXTS.outage) }}</template>
  </IdentityForm>
</template>
