<script setup lang="ts">
/** Shows the phone numbers that came with the roll. */
import { TEXTS } from '../../doors/words.ts';
import { t } from '../../i18n/index.ts';
import { COLON } from '../words.ts';
import { DETAILS } from './words.ts';

defineProps<{ phones: readonly string[] }>();
</script>

<template>
  <p v-if="phones.length === 0">{{ t(TEXTS.noNumber) }}</p>
  <p v-else>
    {{ t(DETAILS.numbers) }}{{ t(COLON) }}
    <a v-for="phone in phones" :key="phone" class="apart" :href="`tel:${phone}`">{{ phone }}</a>
  </p>
</template>
