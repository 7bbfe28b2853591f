<script setup lang="ts">
/**
 * Help for owners who are away, prefer paper or have lost their slip. If the URL names a poll, it shows the request
 * form. Otherwise, it links to the current polls and explains how to respond to consultations.
 */
import { computed } from 'vue';
import { useHead } from '../../base/frame.ts';
import { loadOffer } from '../../base/identity/check/offer.ts';
import GoRow from '../../base/parts/GoRow.vue';
import { useQuery } from '../../base/query.ts';
import type { Way } from '../../base/requests/request.ts';
import { hasPublicAddress, hasSms } from '../../base/service.ts';
import { bilingualIf } from '../../i18n/conditional.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { linkTo, place } from '../../public/place.ts';
import type { Community } from '../community.ts';
import PollWays from './PollWays.vue';

interface Topic {
  readonly title: Bilingual;
  readonly heading: Bilingual;
  readonly ways: readonly Way[];
  /** Shown above the poll's request form. */
  readonly intro: Bilingual;
  /** Instructions for responding to surveys, drafts and recorded votes. */
  readonly inLists: readonly Bilingual[];
}

const { community, subpath } = defineProps<{ community: Community; subpath: string }>();

const AWAY: Topic = {
  title: bilingual('人在外地', 'Away'),
  heading: bilingual('在外地也能参加', 'You can take part remotely'),
  ways: ['sms', 'post', 'proxy'],
  intro: bilingualIf(
    hasSms,
    bilingual('验证码只发到名册上原来的手机号。', 'Codes go only to the number that was on the roll.'),
    bilingual('留下电话，工作人员会联系您。', 'Leave your number, and staff will call you.'),
  ),
  inLists: [
    bilingualIf(
      hasSms,
      bilingual(
        '名册上的手机号还在用，在哪里都能用手机办；不用了，请先换手机号。',
        'You can respond from anywhere using your phone number on the roll. If it has changed, update it first.',
      ),
      bilingual(
        '当面核验过的手机，在哪里都能答意见调查。',
        'Once staff have checked your ID in person, you can answer surveys from anywhere.',
      ),
    ),
    bilingual(
      '也可以写一份委托书，签上名，请亲友带给工作人员，替您在纸上签字。',
      'Or sign a proxy authorisation, so that someone can sign a paper form for you.',
    ),
  ],
};
const PAPER: Topic = {
  title: bilingual('用纸质', 'On paper'),
  heading: bilingual('不用手机也能参加', 'No phone needed'),
  ways: ['paper'],
  intro: bilingual(
    '纸质选票一样算数，工作人员送上门。',
    'A paper ballot counts just the same, and is brought to your door.',
  ),
  inLists: [
    bilingual(
      '请找楼栋长或工作人员：上门记下您的回答，或者给您一张表，由您签字。',
      'Ask staff or your building’s canvasser. They can record your answer at your door, or give you a form to sign.',
    ),
    bilingual('经手的人看得到您的回答。', 'The person who records your answer will see it.'),
  ],
};
const SLIP: Topic = {
  title: bilingual('补领通知单', 'A new slip'),
  heading: bilingual('通知单丢了，或没收到？', 'Slip lost or not received?'),
  ways: ['slip'],
  intro: bilingual('填上房号，工作人员给您送一张上门。', 'Enter your flat, and staff will bring you one.'),
  inLists: [],
};
const TEXTS = {
  withoutSlip: bilingual(
    '没有通知单也能用手机投票：登记以后点“拿不到通知单？”，请两位工作人员视频核对。',
    'You can vote by phone without a slip. Register, tap “Cannot get your slip?”, and let two staff members check you by video.',
  ),
  register: bilingual('去登记', 'Register'),
  polls: bilingual('业主大会投票', 'Polls of the owners’ assembly'),
  noPoll: bilingual('现在没有要用通知单的投票。', 'No poll needs a slip at present.'),
  lists: bilingual('意见调查、记名表决', 'Surveys and recorded votes'),
  changePhone: bilingual('换手机号', 'Change my number'),
  requestContact: bilingual('留言，请工作人员联系我', 'Ask staff to contact me'),
};

const screen = place.value.part;
const topic = screen === 'away' ? AWAY : screen === 'paper' ? PAPER : SLIP;
const runningPolls = computed(() =>
  community.polls.filter(({ state, never_began }) => state === 'open' || (state === 'announced' && !never_began)),
);
const offerQuery = useQuery(async () => (topic === AWAY ? loadOffer(community.id) : undefined));
const needsNoSlip = computed(
  () => hasPublicAddress() && offerQuery.value?.gives_links && [offerQuery.value.poll, ''].includes(subpath),
);
useHead(() => ({ title: topic.title }));
</script>

<template>
  <h1 tabindex="-1">{{ t(topic.heading) }}</h1>
  <div v-if="needsNoSlip" class="card">
    <p class="small">{{ t(TEXTS.withoutSlip) }}</p>
    <a class="button" :href="linkTo('register')">{{ t(TEXTS.register) }}</a>
  </div>
  <PollWays v-if="subpath" :poll="subpath" :ways="topic.ways">
    <p class="small">{{ t(topic.intro) }}</p>
  </PollWays>
  <template v-else>
    <section v-if="runningPolls.length > 0" class="card lines">
      <div class="card-head"><h2>{{ t(TEXTS.polls) }}</h2></div>
      <GoRow v-for="{ id, title } in runningPolls" :key="id" :href="linkTo(screen, id)">
        <span class="grow" lang="zh-CN">{{ title }}</span>
      </GoRow>
    </section>
    <p v-else-if="topic === SLIP" class="card">{{ t(TEXTS.noPoll) }}</p>
    <section v-if="topic.inLists.length > 0" class="card">
      <h2>{{ t(TEXTS.lists) }}</h2>
      <p v-for="line in topic.inLists" :key="line.en">{{ t(line) }}</p>
      <GoRow v-if="topic === AWAY" :label="TEXTS.changePhone" :href="linkTo('phone')" />
      <GoRow :label="TEXTS.requestContact" :href="linkTo('issues', 'new')" />
    </section>
  </template>
</template>
