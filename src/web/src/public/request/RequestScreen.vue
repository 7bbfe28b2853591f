<script setup lang="ts">
/** Asks for a new slip or a paper ballot. */
import RequestForm from '../../base/requests/RequestForm.vue';
import type { Poll } from '../poll.ts';

defineProps<{ poll: Poll }>();
</script>

<template>
  <RequestForm :poll="poll" :ways="['slip', 'paper']" />
</template>
