<script setup lang="ts">
/** Shows a poll's contact person. SMS messages direct owners to the home page for these details. */
import { fetchJson } from '../base/api.ts';
import HelperPart from '../base/HelperPart.vue';
import AskedPart from '../base/parts/AskedPart.vue';
import { useQuery } from '../base/query.ts';
import { t } from '../i18n/index.ts';
import { TEXTS } from './words.ts';

const { poll } = defineProps<{ poll: string }>();
const query = useQuery(() => fetchJson(`polls/${poll}`));
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="query">
    <HelperPart v-if="value.contact" :poll="value" />
    <p v-else>{{ t(TEXTS.noContact) }}</p>
  </AskedPart>
</template>
