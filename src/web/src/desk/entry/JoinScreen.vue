<script setup lang="ts">
/** The screen for accepting an invitation or following a password reset link. */
import { computed, ref, shallowRef, watch } from 'vue';
import type { LinkState } from '../../api/enums.ts';
import type { Refused } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import ProblemNote from '../../base/parts/ProblemNote.vue';
import TextField from '../../base/parts/TextField.vue';
import { asRefused, type Schema } from '../../base/query.ts';
import { service } from '../../base/service.ts';
import { COMMON_TEXTS } from '../../base/words.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { adviceFor, RESTORE_INSTEAD } from '../desktop-advice.ts';
import { findMissingProof, learnWhoIAm, session, signIn, type MissingProof } from '../session.ts';
import { ROLES } from '../words.ts';
import type { Role } from '../screen.ts';
import { forgetUsedInvitation, isInvitedToCommittee } from './invitation.ts';
import PasswordField from './PasswordField.vue';
import SignInForm from './SignInForm.vue';
import { rejectWeakPassword } from './weak-password.ts';

const { secret } = defineProps<{ secret: string }>();
const emit = defineEmits<{ done: [] }>();

const name = ref('');
const link = shallowRef<Schema<'LinkLookedAt'>>();
const problem = shallowRef<Refused>();
async function loadLink(): Promise<void> {
  problem.value = undefined;
  try {
    link.value = await api.POST('/api/v1/invitations/look', { body: { secret } });
    name.value ||= link.value.name ?? '';
    isInvitedToCommittee.value = link.value.has_committee === true;
  } catch (reason) {
    problem.value = asRefused(reason);
  }
}
void loadLink();

const { sending, problem: refused, wrong, send } = useForm();
const login = ref('');
const phone = ref('');
const password = ref('');

/** Set if the account was created or reset, but the automatic sign-in did not complete. */
const savedLogin = ref('');
/** Set if the automatic sign-in only needs an SMS code to complete. */
const pendingSignIn = shallowRef<{ password: string; missing: MissingProof }>();
watch(
  () => session.state,
  (state) => savedLogin.value && state === 'in' && emit('done'),
);
const isPasswordReset = computed(() => link.value !== undefined && link.value.role === undefined);

async function redeemLink(accountLogin: string): Promise<void> {
  if (isPasswordReset.value)
    await api.POST('/api/v1/invitations/reset', { body: { secret, password: password.value } });
  else {
    const number = phone.value.trim();
    await api.POST('/api/v1/invitations/accept', {
      body: {
        secret,
        login: accountLogin,
        name: name.value.trim(),
        ...(number && { phone: number }),
        password: password.value,
      },
    });
    service.needsFirstAccount = false;
  }
}

const accept = (): Promise<void> =>
  send(async () => {
    const accountLogin = link.value?.login ?? login.value.trim();
    await rejectWeakPassword(password.value, { login: accountLogin, name: name.value.trim(), phone: phone.value });

    try {
      await redeemLink(accountLogin);
    } catch (reason) {
      // If an earlier response was lost, the link is already used. Reload it to show that.
      if (asRefused(reason).code === 'invitation_worthless') await loadLink();
      throw reason;
    }

    forgetUsedInvitation();
    try {
      await signIn(accountLogin, password.value);
    } catch (reason) {
      const missing = findMissingProof(asRefused(reason));
      pendingSignIn.value = missing && { password: password.value, missing };
      savedLogin.value = accountLogin;
      return;
    }
    emit('done');
  });

const join = (): Promise<void> =>
  send(async () => {
    await api.POST('/api/v1/invitations/join', { body: { secret } });
    await learnWhoIAm();
    emit('done');
  });

const INVALID_LINK_MESSAGES: Readonly<Record<Exclude<LinkState, 'good'>, Bilingual>> = {
  used: bilingual('这个链接已经用过了。', 'This link has already been used.'),
  withdrawn: bilingual('这个链接被撤回了。', 'This link was withdrawn.'),
  expired: bilingual('这个链接过期了。', 'This link has expired.'),
};
const TEXTS = {
  invited: bilingual('邀请您加入', 'You are invited'),
  reset: bilingual('设新密码', 'Set a new password'),
  invalidLink: bilingual('链接不能用了', 'This link is no longer valid'),
  signInInstead: bilingual('已经设过登录名的，请直接登录。', 'If you have already created your account, just sign in.'),
  accountReady: bilingual('账号设好了', 'Your account is ready'),
  signInAgain: bilingual('刚才没有登录成功，请再登录一次。', 'We could not sign you in automatically. Please sign in.'),
  toSignIn: bilingual('去登录', 'Sign in'),
  login: bilingual('登录名', 'Login'),
  loginHint: bilingual(
    '3 到 40 个汉字、字母或数字，例如 wang.li；以后用它登录。',
    'Use 3 to 40 letters or digits, such as wang.li. You will sign in with this.',
  ),
  name: bilingual('姓名', 'Name'),
  nameHint: bilingual('同事看到的名字。', 'The name your colleagues will see.'),
  phone: bilingual('手机号（可以不填）', 'Mobile phone (optional)'),
  phoneHint: bilingual('加密保存；同事查看会留下记录。', 'Stored encrypted. Each access is logged.'),
  password: bilingual('密码', 'Password'),
  passwordHint: bilingual(
    '至少 10 个字，里面不要有登录名；一句好记的话最好。',
    'Use at least 10 characters, and do not include your login. A memorable sentence works best.',
  ),
  create: bilingual('加入', 'Join'),
  change: bilingual('保存新密码', 'Save the new password'),
  useCurrentAccount: bilingual('用现在的账号加入', 'Join with this account'),
  createAccount: bilingual('我还没有账号，新建一个', 'Create a new account'),
  leave: bilingual('先不用这个链接', 'Not now'),
  haveAccount: bilingual('我在别的小区已经有账号', 'I have an account from another community'),
};

const wantsNewAccount = ref(false);
/** A user who already has an account in another community signs in first, then joins with that account. */
const hasAccount = ref(false);
// A colleague may open their invitation on the computer where its sender is signed in.
const isSenderSignedIn = computed(() => {
  const { made_by: sender, name: invited } = link.value ?? {};
  return sender === session.me?.name && invited !== undefined && invited !== sender;
});

const signedInNote = computed(() => {
  const { login: accountLogin = '', name: displayName = '' } = session.me ?? {};
  return bilingual(
    `您现在以 ${displayName}（${accountLogin}）登录。`,
    `You are signed in as ${displayName} (${accountLogin}).`,
  );
});
const invitation = computed(() => {
  const { community_name: communityName, office_name: place = communityName, role = '' } = link.value ?? {};
  const office = ROLES[role as Role];
  return place
    ? bilingual(`${place}：${office.zh}`, `${place}: ${office.en}`)
    : office && bilingual(`您将成为${office.zh}`, `You will be the ${office.en}`);
});
const newLinkAdvice = computed(() => {
  const creator = link.value?.made_by;
  return creator
    ? bilingual(`请 ${creator} 重新发一个。`, `Ask ${creator} for a new link.`)
    : adviceFor(
        'expiredLink',
        bilingual('请系统管理员重新发一个。', 'Ask the operator of this service for a new link.'),
      );
});
</script>

<template>
  <section class="card">
    <ProblemNote v-if="problem" :problem="problem" @again="loadLink" />
    <p v-else-if="!link" role="status">{{ t(COMMON_TEXTS.waiting) }}</p>
    <template v-else-if="link.state !== 'good'">
      <h1>{{ t(TEXTS.invalidLink) }}</h1>
      <p class="panel bad" role="alert">
        {{ t(INVALID_LINK_MESSAGES[link.state] ?? TEXTS.invalidLink) }}
        {{ t(newLinkAdvice) }}
      </p>
      <p>{{ t(TEXTS.signInInstead) }}</p>
      <button type="button" class="button main" @click="$emit('done')">{{ t(TEXTS.toSignIn) }}</button>
    </template>
    <template v-else-if="savedLogin">
      <h1>✓ {{ t(TEXTS.accountReady) }}</h1>
      <p v-if="!pendingSignIn">{{ t(TEXTS.signInAgain) }}</p>
      <SignInForm :known="savedLogin" :pending-sign-in="pendingSignIn" />
    </template>
    <template v-else>
      <h1>{{ t(isPasswordReset ? TEXTS.reset : TEXTS.invited) }}</h1>
      <p v-if="!isPasswordReset" class="panel good">{{ t(invitation) }}</p>
      <p v-if="service.isDesktop && link.role === 'operator'" class="panel">{{ t(RESTORE_INSTEAD) }}</p>
      <template v-if="!isPasswordReset && session.state === 'in' && !wantsNewAccount && !isSenderSignedIn">
        <p>{{ t(signedInNote) }}</p>
        <FormProblem :problem="refused" />
        <button type="button" class="button main" :disabled="sending" @click="join">
          {{ t(TEXTS.useCurrentAccount) }}
        </button>
        <button type="button" class="quiet" @click="wantsNewAccount = true">{{ t(TEXTS.createAccount) }}</button>
      </template>
      <SignInForm v-else-if="hasAccount && session.state !== 'in'" />
      <form v-else @submit.prevent="accept">
        <FormProblem :problem="refused" />
        <p v-if="isPasswordReset">{{ t(TEXTS.login) }} <strong>{{ link.login }}</strong></p>
        <template v-else>
          <TextField
            v-model="name"
            :label="t(TEXTS.name)"
            :hint="t(TEXTS.nameHint)"
            :most="40"
            :wrong="wrong['name']"
            autocomplete="name"
          />
          <TextField
            v-model="login"
            :label="t(TEXTS.login)"
            :hint="t(TEXTS.loginHint)"
            :most="40"
            :wrong="wrong['login']"
            autocomplete="username"
          />
          <!-- If SMS codes are required, the next step verifies the number, so a typo cannot lock the user out. -->
          <TextField
            v-if="!link.needs_code"
            v-model="phone"
            :label="t(TEXTS.phone)"
            :hint="t(TEXTS.phoneHint)"
            type="tel"
            optional
            :wrong="wrong['phone']"
          />
        </template>
        <PasswordField
          v-model="password"
          :label="t(TEXTS.password)"
          :hint="t(TEXTS.passwordHint)"
          :wrong="wrong['password']"
          autocomplete="new-password"
        />
        <button type="submit" class="button main" :disabled="sending">
          {{ t(isPasswordReset ? TEXTS.change : TEXTS.create) }}
        </button>
        <button
          v-if="!isPasswordReset && session.state !== 'in'"
          type="button"
          class="quiet"
          @click="hasAccount = true"
        >
          {{ t(TEXTS.haveAccount) }}
        </button>
      </form>
    </template>
  </section>
  <p v-if="problem || (link?.state === 'good' && !savedLogin)">
    <button type="button" class="quiet" @click="$emit('done')">{{ t(TEXTS.leave) }}</button>
  </p>
</template>
