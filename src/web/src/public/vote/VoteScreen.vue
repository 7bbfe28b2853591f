<script setup lang="ts">
/** How to vote. The way in is the code on each home's slip, so this page can only point to it. */
import { ChevronRight, MessageSquareText, ScanLine } from 'lucide';
import { said } from '../../audit/said.ts';
import HelperPart from '../../base/HelperPart.vue';
import { say } from '../../base/lang.ts';
import { service } from '../../base/service.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { TOTALS_MAY_SHOW } from '../../base/secrecy.ts';
import PartLinks from '../parts/PartLinks.vue';
import type { Poll } from '../poll.ts';

defineProps<{ poll: Poll }>();
const W = {
  scan: said('扫投票通知单上的二维码', 'Scan the code on your slip'),
  how: said(
    '每户有一张投票通知单。打开微信的“扫一扫”，对准上面的二维码，照着提示投票。',
    'Each home gets a slip. Scan its QR code with WeChat or the camera, and follow the screens.',
  ),
  bySms: said('我收到的是短信', 'I got a text message'),
  paper: said('纸质选票和手机投票一样有效。', 'A paper ballot counts just as one cast by phone.'),
};
</script>

<template>
  <section class="card" aria-labelledby="scan">
    <div class="row lead">
      <span class="tile good"><AppIcon :icon="ScanLine" /></span>
      <h2 id="scan" class="grow">{{ say(W.scan) }}</h2>
    </div>
    <p>{{ say(W.how) }}</p>
  </section>
  <div class="card lines">
    <a v-if="!service.sms?.codes_only" class="go" href="/r"
      ><AppIcon :icon="MessageSquareText" /><span class="grow">{{ say(W.bySms) }}</span><AppIcon :icon="ChevronRight" /></a
    >
    <PartLinks :poll="poll" :parts="['request']" />
  </div>
  <p class="small soft">{{ say(W.paper) }}</p>
  <p class="small soft">{{ say(TOTALS_MAY_SHOW) }}</p>
  <HelperPart :contact="poll.contact" />
</template>
