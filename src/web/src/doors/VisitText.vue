<script setup lang="ts">
/** Describes a visit, in both the canvassers' app and the staff console. */
import { moment, short } from '../base/figures.ts';
import type { Schema } from '../base/query.ts';
import { t } from '../i18n/index.ts';
import { OUTCOMES } from './words.ts';

defineProps<{ visit: Schema<'Visit'> }>();
</script>

<template>
  <span>
    <b>{{ t(OUTCOMES[visit.outcome]) }} {{ visit.come_back_at && t(short(moment(visit.come_back_at))) }}</b> ·
    <span lang="zh-CN">{{ visit.visitor }}</span> · {{ t(short(moment(visit.at))) }}
  </span>
</template>
