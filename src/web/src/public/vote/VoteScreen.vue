<script setup lang="ts">
/** Explains how to vote with the QR code on a slip, and lists the alternatives for owners without one. */
import { FileQuestion, Mail, MapPin, MessageSquareText, ScanLine } from 'lucide';
import { useTemplateRef } from 'vue';
import HelperPart from '../../base/HelperPart.vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import GoRow from '../../base/parts/GoRow.vue';
import { useQuery } from '../../base/query.ts';
import RequestCard from '../../base/requests/RequestCard.vue';
import { loadSavedRequests } from '../../base/requests/tickets.ts';
import { describeSecrecy } from '../../base/secrecy.ts';
import { sendsNotices } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import type { Poll } from '../poll.ts';
import OwnRegistrations from '../register/OwnRegistrations.vue';
import { ON_PAPER } from '../words.ts';

const { poll } = defineProps<{ poll: Poll }>();
const TEXTS = {
  scan: bilingual('请拿出投票通知单', 'Get your slip'),
  how: bilingual(
    '投票通知单是送到您家的一张纸。用微信的“扫一扫”或相机，扫那张纸上的大二维码，就能投票。',
    'Your slip was delivered to your home. To vote, scan its large QR code with WeChat or your camera.',
  ),
  sameApp: bilingual(
    '登记过的：登记时用微信，就用微信扫；登记时用浏览器，就用相机扫。',
    'If you registered in WeChat, scan it with WeChat. If you used a browser, scan it with your camera.',
  ),
  voted: bilingual(
    '投没投过，这一页不显示。已经投过的，再扫一次通知单就能看到。',
    'This page does not show whether you have voted. Scan the slip again to see that.',
  ),
  without: bilingual('手里没有通知单？', 'No slip?'),
  noBallot: bilingual('手里没有选票？', 'No ballot?'),
  secrecy: bilingual('别人能知道我选了什么吗', 'Who can see my choices?'),
  bySms: bilingual('我收到的是短信', 'I got a text message'),
};
const ALTERNATIVES = [
  { screen: 'slip', icon: FileQuestion, name: bilingual('通知单丢了，或没收到', 'Lost or not received') },
  { screen: 'away', icon: MapPin, name: bilingual('人在外地', 'I am away') },
  { screen: 'paper', icon: Mail, name: bilingual('用纸质选票', 'Vote on paper') },
].filter(({ screen }) => screen !== 'slip' || !poll.paper_only);
const savedRequests = useQuery(() => loadSavedRequests(poll.id));
const registrations = useTemplateRef<InstanceType<typeof OwnRegistrations>>('own');
</script>

<template>
  <RequestCard
    v-for="{ flat, request } in savedRequests.value"
    :key="`${flat}/${request.way}`"
    :flat="flat"
    :request="request"
    :is-paper-only="poll.paper_only === true"
  />
  <OwnRegistrations v-if="poll.identity_checks !== undefined" ref="own" :community="poll.community" />
  <p v-if="poll.paper_only" class="card">{{ t(ON_PAPER[poll.ballot ?? 'secret']) }}</p>
  <section v-else-if="!registrations?.replacesSlip(poll.id)" class="card" aria-labelledby="scan">
    <div class="row lead">
      <span class="tile good"><AppIcon :icon="ScanLine" /></span>
      <h2 id="scan" class="grow">{{ t(TEXTS.scan) }}</h2>
    </div>
    <p>{{ t(TEXTS.how) }}</p>
    <p v-if="poll.identity_checks !== undefined">{{ t(TEXTS.sameApp) }}</p>
    <p class="small">{{ t(TEXTS.voted) }}</p>
  </section>
  <section class="card lines" aria-labelledby="without">
    <div class="card-head"><h2 id="without">{{ t(poll.paper_only ? TEXTS.noBallot : TEXTS.without) }}</h2></div>
    <GoRow
      v-for="{ screen, icon, name } in ALTERNATIVES"
      :key="screen"
      :icon="icon"
      :label="name"
      :href="`/e/${poll.community}#/${screen}/${poll.id}`"
    />
    <GoRow v-if="sendsNotices() && !poll.paper_only" :icon="MessageSquareText" :label="TEXTS.bySms" href="/r" />
  </section>
  <HelperPart :poll="poll" />
  <FoldPart :title="t(TEXTS.secrecy)">
    <p>{{ t(describeSecrecy(poll)) }}</p>
  </FoldPart>
</template>
