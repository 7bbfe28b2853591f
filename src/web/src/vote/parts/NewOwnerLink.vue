<script setup lang="ts">
/** Leads an heir or buyer to the registration, because the slip names somebody else. */
import { bilingual, t } from '../../i18n/index.ts';
import type { Poll } from '../voting.ts';
import RegisterLink from './RegisterLink.vue';

defineProps<{ poll: Poll }>();

const LABEL = bilingual('原业主去世或卖了房？请先登记', 'Has the listed owner died or sold the flat? Register first');
</script>

<template>
  <p><RegisterLink class="quiet" :poll="poll">{{ t(LABEL) }}</RegisterLink></p>
</template>
