<script setup lang="ts">
/** Shows a poll's contact person. SMS messages direct owners to the home page for these details. */
import { fetchJson } from '../base/api.ts';
import { ask } from '../base/asked.ts';
import HelperPart from '../base/HelperPart.vue';
import { say } from '../base/lang.ts';
import AskedPart from '../base/parts/AskedPart.vue';
import { T } from './words.ts';

const { poll } = defineProps<{ poll: string }>();
const asked = ask(() => fetchJson(`polls/${poll}`));
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="asked">
    <HelperPart v-if="value.contact" :poll="value" />
    <p v-else>{{ say(T.noContact) }}</p>
  </AskedPart>
</template>
