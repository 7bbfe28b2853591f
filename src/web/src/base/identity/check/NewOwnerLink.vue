<script setup lang="ts">
/** Leads an heir or buyer to the registration, wherever they may notice that the roll names somebody else. */
import { bilingual, t } from '../../../i18n/index.ts';

defineProps<{ community: string }>();

const LABEL = bilingual('原业主去世或卖了房？请先登记', 'Has the listed owner died or sold the flat? Register first');
</script>

<template>
  <p><a class="quiet" :href="`/e/${encodeURIComponent(community)}#/register`">{{ t(LABEL) }}</a></p>
</template>
