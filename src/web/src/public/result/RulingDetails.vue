<script setup lang="ts">
/** Shows one ruling with its reason and the people who made it. */
import { day } from '../../base/figures.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { nameRuling, TEXTS } from './ruling-words.ts';
import type { Ruling } from './shape.ts';

defineProps<{ ruling: Ruling; agenda: readonly { readonly title: string }[] }>();

const describeRevocation = (number: number): Bilingual =>
  bilingual(`收回第 ${number} 号决定。`, `This revokes ruling ${number}.`);
</script>

<template>
  <h3>
    {{ t(nameRuling(ruling)) }}
    <span v-if="ruling.state === 'proposed' || ruling.state === 'revoked'" class="tag warn">
      {{ t(TEXTS[ruling.state]) }}
    </span>
  </h3>
  <p v-if="ruling.revokes">{{ t(describeRevocation(ruling.revokes)) }}</p>
  <p v-for="index in ruling.items" :key="index">
    {{ t(TEXTS.items) }}<span lang="zh-CN">{{ agenda[index]?.title }}</span>
  </p>
  <p v-if="ruling.order">
    {{ t(TEXTS.order) }}<span lang="zh-CN">{{ ruling.order.issuer }} {{ ruling.order.number }}</span>
  </p>
  <p>
    {{ t(TEXTS.reason) }}<span class="text" lang="zh-CN">{{ ruling.reason }}</span>
  </p>
  <p v-if="ruling.witnesses.length > 0">
    {{ t(TEXTS.witnesses) }}<span lang="zh-CN">{{ ruling.witnesses.join('、') }}</span>
  </p>
  <p v-if="ruling.seals_broken">{{ t(TEXTS.sealsBroken) }}</p>
  <p class="soft small">
    {{ t(TEXTS.proposedBy) }}<span lang="zh-CN">{{ ruling.proposed_by }}</span> ·
    <template v-if="ruling.confirmed_by">
      {{ t(TEXTS.confirmedBy) }}<span lang="zh-CN">{{ ruling.confirmed_by }}</span> ·
    </template>
    {{ t(day(ruling.confirmed_at ?? ruling.proposed_at)) }}
  </p>
</template>
