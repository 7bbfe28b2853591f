<script setup lang="ts">
/** Says where this phone's registration stands, and leads to the form. It notices an approval by itself. */
import { computed, onBeforeUnmount, ref } from 'vue';
import HelperPart from '../../base/HelperPart.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { findStanding, listStandings, nameFlat, OTHER_PHONES_LINK } from '../standing.ts';
import { listSlipOwners, refreshOwners, state, type Poll } from '../voting.ts';
import { W as VOTE_TEXTS } from '../words.ts';
import RegisterLink from './RegisterLink.vue';
import TitleLine from './TitleLine.vue';
import { waiting } from './waiting.ts';

const { poll } = defineProps<{
  poll: Poll;
  /** Whether it fills the screen. Otherwise it is a card among other content. */
  isScreen?: boolean;
  /** Whether the owner can also vote without a registration. */
  isOptional?: boolean;
}>();

const TEXTS = {
  optionalTitle: bilingual('名册上没有您现在的手机号？', 'Is your current number not on the roll?'),
  optional: bilingual('登记一次，投票时就不用收验证码。', 'Register once, and you can vote without an SMS code.'),
  meanwhile: bilingual('也可以照下面的办法投票。', 'Or vote now, as shown below.'),
  otherFlat: bilingual('再登记一位业主', 'Register another owner'),
  samePhone: bilingual(
    '登记过的，请用当时那部手机扫通知单。当时用的微信，就还用微信。',
    'Already registered? Scan the slip with the same phone. If you used WeChat then, use it now.',
  ),
};

const standing = computed(() => {
  const owners = listSlipOwners();
  const isServiceLink = state.screen === 'factor' && state.slipless;
  return isServiceLink && owners.length === 0 ? OTHER_PHONES_LINK : findStanding(owners, poll);
});
/** Whether the card sits above another way to prove who she is, which must stay in sight. */
const isAsked = computed(() => state.screen === 'factor');
const cards = computed(() => listStandings(listSlipOwners(), poll));

// If a request fails, the last standing stays on the screen until the next one succeeds.
waiting(async () => {
  const mayChange = state.owners === undefined || standing.value.owner !== undefined;
  if (mayChange) await refreshOwners();
}, ref()).start();

// The Back button restores this page from memory, as it was before she registered.
const refresh = (): void => void refreshOwners().catch(() => undefined);
window.addEventListener('pageshow', refresh);
onBeforeUnmount(() => window.removeEventListener('pageshow', refresh));
</script>

<template>
  <!-- Until the service has answered, "not registered" could be false. -->
  <TitleLine v-if="isScreen && !state.owners">{{ t(VOTE_TEXTS.loading) }}</TitleLine>
  <template v-else-if="isScreen">
    <TitleLine :key="standing.title.en">{{ t(standing.title) }}</TitleLine>
    <p v-if="standing.owner?.name" class="soft" lang="zh-CN">{{ standing.owner.name }}</p>
    <p>{{ t(standing.text) }}</p>
    <p v-if="!standing.owner && standing.action" class="panel small">{{ t(TEXTS.samePhone) }}</p>
    <HelperPart v-else :poll="poll" />
    <div v-if="standing.action" class="foot">
      <RegisterLink class="button main" :poll="poll" :number="standing.number">{{ t(standing.action) }}</RegisterLink>
    </div>
  </template>
  <template v-else-if="state.owners">
    <div v-for="({ title, text, action, owner, number }, index) in cards" :key="index" class="card" role="status">
      <p v-if="owner && !isAsked" class="soft small last">
        {{ t(nameFlat(owner)) }}
        <span lang="zh-CN">{{ owner.name }}</span>
      </p>
      <p v-if="isOptional && !owner">
        <b>{{ t(TEXTS.optionalTitle) }}</b>
        <br />{{ t(TEXTS.optional) }}
      </p>
      <p v-else>
        <b>{{ t(title) }}</b>
        <br />{{ t(text) }}<template v-if="isAsked">
          <br />{{ t(TEXTS.meanwhile) }}
        </template>
      </p>
      <RegisterLink v-if="action && owner" :class="isAsked ? 'quiet' : 'button'" :poll="poll" :number="number">
        {{ t(action) }}
      </RegisterLink>
    </div>
    <p v-if="standing.owner && !state.session" class="last">
      <RegisterLink class="quiet" :poll="poll">{{ t(TEXTS.otherFlat) }}</RegisterLink>
    </p>
  </template>
</template>
