<script setup lang="ts">
/** The logo with the community's or product's name. The SVG is inline so that it also works in single-file pages. */
import { bilingual, t } from '../../i18n/index.ts';

const { name = '', subtitle = '' } = defineProps<{ name?: string | undefined; subtitle?: string }>();
const PRODUCT = bilingual('业票', 'Yepiao');
</script>

<template>
  <span class="brand">
    <svg viewBox="0 0 32 32" aria-hidden="true">
      <rect width="32" height="32" rx="8" fill="#0b5c56" />
      <path d="M16 5.2 23.5 11.6V22h-15V11.6z" fill="#fff" />
      <path
        d="m12.4 15.3 2.7 2.7 4.7-5.2"
        fill="none"
        stroke="#0b5c56"
        stroke-width="2.2"
        stroke-linecap="round"
        stroke-linejoin="round"
      />
      <rect x="5.5" y="23.4" width="21" height="2.8" rx="1.4" fill="#f2b84b" />
    </svg>
    <span :lang="name ? 'zh-CN' : undefined">{{ name || t(PRODUCT) }}</span>
    <small v-if="subtitle">{{ subtitle }}</small>
  </span>
</template>
