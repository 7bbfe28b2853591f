<script setup lang="ts">
/** Shows one ruling with its reason and the people who made it. */
import { said, type Said } from '../../audit/said.ts';
import { day } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { nameRuling, T } from './ruling-words.ts';
import type { Ruling } from './shape.ts';

defineProps<{ ruling: Ruling; agenda: readonly { readonly title: string }[] }>();

const describeRevocation = (number: number): Said =>
  said(`收回第 ${number} 号决定。`, `This revokes ruling ${number}.`);
</script>

<template>
  <h3
    >{{ say(nameRuling(ruling)) }}
    <span v-if="ruling.state === 'proposed' || ruling.state === 'revoked'" class="tag warn">{{
      say(T[ruling.state])
    }}</span></h3
  >
  <p v-if="ruling.revokes">{{ say(describeRevocation(ruling.revokes)) }}</p>
  <p v-for="index in ruling.items" :key="index"
    >{{ say(T.items) }}<span lang="zh-CN">{{ agenda[index]?.title }}</span></p
  >
  <p v-if="ruling.order"
    >{{ say(T.order) }}<span lang="zh-CN">{{ ruling.order.issuer }} {{ ruling.order.number }}</span></p
  >
  <p>{{ say(T.reason) }}<span class="text" lang="zh-CN">{{ ruling.reason }}</span></p>
  <p v-if="ruling.witnesses.length > 0"
    >{{ say(T.witnesses) }}<span lang="zh-CN">{{ ruling.witnesses.join('、') }}</span></p
  >
  <p v-if="ruling.seals_broken">{{ say(T.sealsBroken) }}</p>
  <p class="soft small">
    {{ say(T.proposedBy) }}<span lang="zh-CN">{{ ruling.proposed_by }}</span> ·
    <template v-if="ruling.confirmed_by"
      >{{ say(T.confirmedBy) }}<span lang="zh-CN">{{ ruling.confirmed_by }}</span> ·
    </template>
    {{ say(day(ruling.confirmed_at ?? ruling.proposed_at)) }}
  </p>
</template>
