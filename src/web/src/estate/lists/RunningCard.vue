<script setup lang="ts">
/** The lists that run now, for the estate's first screen. */
import ListsCard from './ListsCard.vue';

defineOptions({ inheritAttrs: false });
</script>

<template>
  <ListsCard only-running />
</template>
