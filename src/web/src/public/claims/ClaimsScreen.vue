<script setup lang="ts">
/** Shows the community page's registration screen under a poll's URL, which printed notices and saved links use. */
import type { Poll } from '../poll.ts';
import RegisterPart from './RegisterPart.vue';

defineProps<{ poll: Poll; more: string }>();
</script>

<template>
  <RegisterPart :community="poll.community" part="claims" :subpath="more" :has-community-page="!poll.rehearsal" />
</template>
