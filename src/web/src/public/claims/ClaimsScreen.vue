<script setup lang="ts">
/**
 * 业主登记 under a poll's address, which printed notices and kept links name. It is the screen of the estate's page.
 */
import type { Poll } from '../poll.ts';
import RegisterPart from './RegisterPart.vue';

defineProps<{ poll: Poll; more: string }>();
</script>

<template>
  <RegisterPart :community="poll.community" part="claims" :subpath="more" :has-estate-page="!poll.rehearsal" />
</template>
