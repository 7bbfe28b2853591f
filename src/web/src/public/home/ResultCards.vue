<script setup lang="ts">
/** Shows the elected candidates and the outcome of each proposal. */
import { Check, Info, Minus } from 'lucide';
import { computed } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { linkTo } from '../place.ts';
import FacesCard from './FacesCard.vue';
import type { Summary } from './summary.ts';

const { summary } = defineProps<{ summary: Summary }>();
const elections = computed(() => summary.items.filter(({ elected }) => elected.length > 0));
const tagged = computed(() => summary.items.filter(({ isComplete }) => !isComplete));
const ELECTED = bilingual('当选的委员', 'Elected members');
const PROVISIONAL = bilingual('暂列当选', 'Provisional winners');
const VOTES = bilingual('看票数', 'See votes');
</script>

<template>
  <FacesCard
    v-for="({ elected }, index) in elections"
    :key="index"
    :title="t(summary.isOnHold ? PROVISIONAL : ELECTED)"
    :faces="elected"
    :link="t(VOTES)"
    :href="linkTo('result')"
  />
  <p v-if="summary.tone === 'warn'" class="note warn">
    <AppIcon :icon="Info" />
    <a :href="linkTo('result')">{{ t(summary.detail) }}</a>
  </p>
  <div v-if="tagged.length > 0" class="card lines outcomes">
    <a v-for="({ title, word, tone, meaning }, index) in tagged" :key="index" class="go small" :href="linkTo('result')">
      <span class="grow" lang="zh-CN">{{ title }}</span>{{ ' ' }}
      <span class="tag" :class="tone">
        <AppIcon :icon="tone === 'good' ? Check : Minus" />{{ t(word) }}
      </span>
      <span v-if="meaning" class="soft meaning">{{ t(meaning) }}</span>
    </a>
  </div>
  <p v-if="summary.unanswered" class="note warn">
    <AppIcon :icon="Info" />
    <a :href="linkTo('objections')">{{ t(summary.unanswered) }}</a>
  </p>
</template>
