<script setup lang="ts">
/** Says why an owner should register, and what to have ready. */
import { FileText, IdCard, PenLine, Smartphone, SquarePen, Video } from 'lucide';
import { computed } from 'vue';
import { useHead } from '../../base/frame.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import GoRow from '../../base/parts/GoRow.vue';
import { bilingual, t } from '../../i18n/index.ts';
import FocusedHeading from '../parts/FocusedHeading.vue';
import { linkTo, place } from '../place.ts';
import type { Registry } from './registry.ts';
import { describeVotingTime } from './words.ts';

const { registry } = defineProps<{ registry: Registry }>();
defineEmits<{ start: []; moving: [] }>();

const TEXTS = {
  open: bilingual('正在登记', 'Register now'),
  once: bilingual('登记一次，', 'Register once, '),
  thenVote: bilingual('就能用手机投票', 'then vote by phone'),
  fromAnywhere: bilingual('人在外地也可以。', 'It works from anywhere.'),
  paper: bilingual('我要纸质选票', 'I want a paper ballot'),
  moving: bilingual('登记过了，换了手机', 'I registered on another phone'),
  correct: bilingual('名册写错了，要更正', 'Correct an error on the roll'),
  start: bilingual('开始登记', 'Start'),
};
const ID_CARD = { icon: IdCard, name: bilingual('身份证原件', 'Your original ID card') };
const FOR_PHOTO = [
  { ...ID_CARD, use: bilingual('不用拍脸', 'No photo of your face') },
  {
    icon: PenLine,
    name: bilingual('一张纸，一支笔', 'Paper and a pen'),
    use: bilingual('抄一个数字，签个名', 'To copy a number and sign'),
  },
];
const FOR_LIVE_CHECK = [
  { ...ID_CARD, use: bilingual('给工作人员看一眼', 'To show to staff') },
  {
    icon: Video,
    name: bilingual('见个面，或打个视频', 'A visit or a video call'),
    use: bilingual('带上这部手机', 'Have this phone with you'),
  },
];
const PROOF = {
  icon: FileText,
  name: bilingual('房产证或购房合同', 'Your deed or purchase contract'),
  use: bilingual('拍有姓名和房号的那一页', 'The page with your name and flat'),
};

const { offer, poll, community } = registry;
const needs = [...(offer.takes_photos ? FOR_PHOTO : FOR_LIVE_CHECK), ...(offer.needs_proof ? [PROOF] : [])];
const time = computed(() => describeVotingTime(poll));
const paperLink = `/e/${community}${linkTo('paper', poll?.takes_requests ? poll.id : '')}`;

useHead(() => ({}));
</script>

<template>
  <div class="task register">
    <div class="cover">
      <p>
        <span class="tag lamp">{{ t(TEXTS.open) }}</span>{{ ' ' }}
        <span v-if="time" class="keep date">{{ t(time) }}</span>
      </p>
      <FocusedHeading>
        <span>{{ t(TEXTS.once) }}</span>
        <span>{{ t(TEXTS.thenVote) }}</span>
      </FocusedHeading>
      <p v-if="offer.gives_links">{{ t(TEXTS.fromAnywhere) }}</p>
    </div>
    <ul class="register-needs">
      <li v-for="{ icon, name, use } in needs" :key="name.en">
        <span class="tile good"><AppIcon :icon="icon" /></span>
        <div>
          <b>{{ t(name) }}</b>
          <p class="small soft">{{ t(use) }}</p>
        </div>
      </li>
    </ul>
    <div class="register-others">
      <GoRow :icon="FileText" :label="TEXTS.paper" :href="paperLink" />
      <GoRow :icon="Smartphone" :label="TEXTS.moving" @click="$emit('moving')" />
      <GoRow :icon="SquarePen" :label="TEXTS.correct" :href="linkTo(place.part, 'correct')" />
    </div>
    <div class="foot">
      <button type="button" class="button main" @click="$emit('start')">{{ t(TEXTS.start) }}</button>
    </div>
  </div>
</template>
