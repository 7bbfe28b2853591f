<script setup lang="ts">
/** Shows the result of verifying a receipt: the verdict, the ballot and the individual checks. */
import { Check, CircleHelp, TriangleAlert, X } from 'lucide';
import { moment, short } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { shortCode } from '../../base/short-code.ts';
import { t } from '../../i18n/index.ts';
import { REPORT } from '../log/faults.ts';
import FindingList from '../parts/FindingList.vue';
import { poll } from '../poll.ts';
import type { Checked } from './check.ts';
import HandInPart from './HandInPart.vue';
import { W as TEXTS } from './words.ts';

defineProps<{
  checked: Checked;
  /** The receipt's text, if the user supplied it. */
  given: string;
  isOpen: boolean;
}>();

const BADGES = {
  good: { icon: Check, tone: 'solid' },
  bad: { icon: X, tone: 'bad' },
  unclear: { icon: CircleHelp, tone: 'warn' },
};
</script>

<template>
  <div class="card">
    <div class="row lead">
      <span class="tile" :class="BADGES[checked.verdict].tone"><AppIcon :icon="BADGES[checked.verdict].icon" /></span>
      <h2 class="grow" tabindex="-1">{{ t(TEXTS[checked.verdict]) }}</h2>
    </div>
    <p v-for="(words, index) in checked.later" :key="index" class="note warn">
      <AppIcon :icon="TriangleAlert" />
      <b class="grow">{{ t(words) }}</b>
    </p>
    <dl v-if="checked.receipt" class="facts">
      <dt>{{ t(TEXTS.tracker) }}</dt>
      <dd><b>{{ shortCode(checked.receipt.tracker) }}</b></dd>
      <dt>{{ t(TEXTS.at) }}</dt>
      <dd>{{ t(short(moment(checked.receipt.leaf.time))) }}</dd>
    </dl>
    <FindingList :findings="checked.steps" />
    <HandInPart v-if="checked.verdict === 'bad' && checked.receipt && given" :receipt="given" :is-open="isOpen" />
    <p v-if="checked.grave"><b>{{ t(REPORT) }}</b></p>
    <p v-if="checked.verdict === 'good' && !checked.looked" class="small soft">
      {{ t(poll?.record_access === 'public' ? TEXTS.later : TEXTS.over) }}
    </p>
  </div>
  <FoldPart v-if="checked.receipt" :title="t(TEXTS.whole)">
    <code class="digest">{{ checked.receipt.tracker }}</code>
  </FoldPart>
</template>
