<script setup lang="ts">
/** Explains how to vote with the QR code on a slip, and lists the alternatives for owners without one. */
import { ChevronRight, FileQuestion, Mail, MapPin, MessageSquareText, ScanLine } from 'lucide';
import { said } from '../../audit/said.ts';
import { ask } from '../../base/asked.ts';
import HelperPart from '../../base/HelperPart.vue';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import RequestCard from '../../base/requests/RequestCard.vue';
import { loadSavedRequests } from '../../base/requests/tickets.ts';
import { PAPER_ONLY_MAY_SHOW, TOTALS_MAY_SHOW } from '../../base/secrecy.ts';
import { sendsNotices } from '../../base/service.ts';
import type { Poll } from '../poll.ts';
import { ON_PAPER } from '../words.ts';

const { poll } = defineProps<{ poll: Poll }>();
const W = {
  scan: said('请拿出投票通知单', 'Get your slip'),
  how: said(
    '投票通知单是送到您家的一张纸。打开微信的“扫一扫”，扫那张纸上的大二维码，就能投票。',
    'Your slip was delivered to your home. To vote, scan its large QR code with WeChat or your camera.',
  ),
  voted: said(
    '投没投过，这一页不显示。已经投过的，再扫一次通知单就能看到。',
    'This page does not show whether you have voted. Scan the slip again to see that.',
  ),
  without: said('手里没有通知单？', 'No slip?'),
  noBallot: said('手里没有选票？', 'No ballot?'),
  secrecy: said('别人能知道我选了什么吗', 'Who can see my choices?'),
  bySms: said('我收到的是短信', 'I got a text message'),
};
const ALTERNATIVES = [
  { screen: 'slip', icon: FileQuestion, name: said('通知单丢了，或没收到', 'Lost or not received') },
  { screen: 'away', icon: MapPin, name: said('人在外地', 'I am away') },
  { screen: 'paper', icon: Mail, name: said('用纸质选票', 'Vote on paper') },
].filter(({ screen }) => screen !== 'slip' || !poll.paper_only);
const savedRequests = ask(() => loadSavedRequests(poll.id));
</script>

<template>
  <RequestCard
    v-for="{ flat, request } in savedRequests.value"
    :key="`${flat}/${request.way}`"
    :flat="flat"
    :request="request"
    :is-paper-only="poll.paper_only === true"
  />
  <p v-if="poll.paper_only" class="card">{{ say(ON_PAPER) }}</p>
  <section v-else class="card" aria-labelledby="scan">
    <div class="row lead">
      <span class="tile good"><AppIcon :icon="ScanLine" /></span>
      <h2 id="scan" class="grow">{{ say(W.scan) }}</h2>
    </div>
    <p>{{ say(W.how) }}</p>
    <p class="small">{{ say(W.voted) }}</p>
  </section>
  <section class="card lines" aria-labelledby="without">
    <div class="card-head"><h2 id="without">{{ say(poll.paper_only ? W.noBallot : W.without) }}</h2></div>
    <a
      v-for="{ screen, icon, name } in ALTERNATIVES"
      :key="screen"
      class="go"
      :href="`/e/${poll.community}#/${screen}/${poll.id}`"
      ><AppIcon :icon="icon" /><span class="grow">{{ say(name) }}</span><AppIcon :icon="ChevronRight" /></a
    >
    <a v-if="sendsNotices() && !poll.paper_only" class="go" href="/r"
      ><AppIcon :icon="MessageSquareText" /><span class="grow">{{ say(W.bySms) }}</span><AppIcon
        :icon="ChevronRight"
      /></a
    >
  </section>
  <HelperPart :poll="poll" />
  <FoldPart :title="say(W.secrecy)">
    <p>{{ say(poll.paper_only ? PAPER_ONLY_MAY_SHOW : TOTALS_MAY_SHOW) }}</p>
  </FoldPart>
</template>
