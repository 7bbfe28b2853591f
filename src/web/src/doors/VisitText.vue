<script setup lang="ts">
/** Describes a visit, in both the canvassers' app and the staff console. */
import type { Schema } from '../base/asked.ts';
import { moment, short } from '../base/figures.ts';
import { say } from '../base/lang.ts';
import { OUTCOMES } from './words.ts';

defineProps<{ visit: Schema<'Visit'> }>();
</script>

<template>
  <span>
    <b>{{ say(OUTCOMES[visit.outcome]) }} {{ visit.come_back_at && say(short(moment(visit.come_back_at))) }}</b> ·
    <span lang="zh-CN">{{ visit.visitor }}</span> · {{ say(short(moment(visit.at))) }}
  </span>
</template>
