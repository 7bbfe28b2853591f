<script setup lang="ts">
/** Leads an heir or buyer to the registration, wherever they may notice that the roll names somebody else. */
import { said } from '../../../audit/said.ts';
import { say } from '../../lang.ts';

defineProps<{ community: string }>();

const LABEL = said('原业主去世或卖了房？请先登记', 'Has the listed owner died or sold the flat? Register first');
</script>

<template>
  <p><a class="quiet" :href="`/e/${encodeURIComponent(community)}#/register`">{{ say(LABEL) }}</a></p>
</template>
