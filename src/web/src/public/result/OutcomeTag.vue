<script setup lang="ts">
/** A short label for an item's outcome. */
import { Check, Minus } from 'lucide';
import { computed } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t } from '../../i18n/index.ts';
import { tagOf, type Outcome } from './verdict.ts';

const { outcome } = defineProps<{ outcome: Outcome }>();
const tag = computed(() => tagOf(outcome));
</script>

<template>
  <span class="tag" :class="tag.tone">
    <AppIcon :icon="tag.tone === 'good' ? Check : Minus" />{{ t(tag.word) }}
  </span>
</template>
