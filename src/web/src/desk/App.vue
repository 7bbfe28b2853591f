<script setup lang="ts">
/** The desk: finds out who is signed in, and shows their work or the way in. */
import { defineAsyncComponent, shallowRef, watch } from 'vue';
import { RouterLink, RouterView, useRoute, useRouter } from 'vue-router';
import { said } from '../audit/said.ts';
import type { Refused } from '../base/api.ts';
import { asRefused } from '../base/asked.ts';
import { lang, say } from '../base/lang.ts';
import ProblemNote from '../base/parts/ProblemNote.vue';
import ServiceBanner from '../base/ServiceBanner.vue';
import { followCommittee } from '../base/titles.ts';
import { W as SHARED } from '../base/words.ts';
import EntryFrame from './entry/EntryFrame.vue';
import { invitation, isInvitedToCommittee } from './entry/invitation.ts';
import SignInForm from './entry/SignInForm.vue';
import SignInScreen from './entry/SignInScreen.vue';
import { noticeWeakPassword, weakAccount } from './entry/weak-password.ts';
import DeskFrame from './frame/DeskFrame.vue';
import { linkTo } from './link.ts';
import DialogFrame from './parts/DialogFrame.vue';
import ToldLine from './parts/ToldLine.vue';
import WaitLine from './parts/WaitLine.vue';
import type { Screen } from './screen.ts';
import { onSignIn, resume, session, signOut } from './session.ts';
import ClockAlert from './system/ClockAlert.vue';
import { followPlace, isPlaceAwaited, loadWork, usePlace, work } from './work.ts';
import { W } from './words.ts';

// Most people see it once, so it is no part of every first load.
const JoinScreen = defineAsyncComponent(() => import('./entry/JoinScreen.vue'));

const route = useRoute();
const router = useRouter();
const problem = shallowRef<Refused>();
async function attempt(task: () => Promise<void>): Promise<void> {
  problem.value = undefined;
  try {
    await task();
  } catch (reason) {
    problem.value = asRefused(reason);
  }
}
const begin = (): Promise<void> =>
  attempt(async () => {
    // If somebody is signed in, the watcher below loads their work.
    if (session.state === 'unknown') await resume();
    else if (session.state === 'in') await Promise.all([loadWork(), work.value ?? openOverview()]);
  });
/** An office's staff begin with its overview, unless they also have a part in some estate. */
async function openOverview(): Promise<void> {
  await router.isReady();
  if (route.path === '/' && session.me?.offices && session.me.roles.every(({ role }) => role === 'supervisor'))
    await router.replace('/overview');
}
const leave = (): Promise<void> => attempt(signOut);
onSignIn(noticeWeakPassword);
void begin();
watch(
  () => session.state,
  (state) => state === 'in' && void begin(),
);

const { community } = usePlace();
followPlace(() => attempt(loadWork));
// An office's overview is about many estates.
followCommittee(() =>
  invitation.value
    ? isInvitedToCommittee.value
    : community.value?.has_committee === true && !route.path.startsWith('/overview'),
);
// After a hand-over, the screens of the estate would only refuse. 今天 says what has happened.
watch(work, (now) => {
  if (now?.communities.length === 0 && route.params['community'] && !session.me?.company_of) void router.replace('/');
});
watch(
  () => route.path,
  async () => {
    // 今天 is read again each time; when the desk opens with it, the answer has just come.
    if (route.path === '/' && session.state === 'in') await attempt(loadWork);
  },
);
watch(
  [() => route.meta['screen'], community, lang],
  () => {
    const name = (route.meta['screen'] as Screen | undefined)?.name ?? W.today;
    document.title = [say(name), community.value?.name, say(W.desk)].filter(Boolean).join(' · ');
  },
  { immediate: true },
);

function invited(): void {
  invitation.value = '';
  void router.replace(session.me?.offices && session.me.roles.length === 0 ? '/overview' : '/');
  void begin();
}
const T = {
  weak: said(
    '您的密码太容易被猜到，别人可能用它看到业主的资料。',
    'Your password is too easy to guess; others could open owners’ data with it.',
  ),
  toAccount: said('去换一个', 'Choose a better one'),
  again: said('请重新登录', 'Please sign in again'),
  keeps: said(
    '这里的登录已经结束：可能是时间到了，也可能是在别处点了退出或者改了密码。您填的内容都还在，登录后接着做。',
    'Your session expired, or you signed out or changed your password elsewhere. What you wrote is still here. Sign in to continue.',
  ),
};
</script>

<template>
  <header><ServiceBanner /></header>

  <DeskFrame v-if="work && session.state === 'in' && !invitation" @leave="leave">
    <ToldLine />
    <ClockAlert />
    <p v-if="weakAccount && weakAccount === session.me?.id" class="panel warn" role="status">
      {{ say(T.weak) }} <RouterLink class="small-button" :to="linkTo('account')">{{ say(T.toAccount) }}</RouterLink>
    </p>
    <ProblemNote v-if="problem" :problem="problem" @again="begin" />
    <RouterView v-if="!isPlaceAwaited" :key="route.path" />
    <WaitLine />
  </DeskFrame>
  <EntryFrame v-else @leave="leave">
    <JoinScreen v-if="invitation && session.state !== 'unknown'" :secret="invitation" @done="invited" />
    <ProblemNote v-else-if="problem" :problem="problem" @again="begin" />
    <SignInScreen v-else-if="session.state === 'out'" />
    <p v-else role="status">{{ say(SHARED.waiting) }}</p>
  </EntryFrame>

  <DialogFrame v-if="session.interrupted" :heading="say(T.again)" stays>
    <p>{{ say(T.keeps) }}</p>
    <SignInForm :known="session.me?.login ?? ''" />
  </DialogFrame>
</template>
