<script setup lang="ts">
/** Shows the running lists on the estate's first screen. */
import ListsCard from './ListsCard.vue';

defineOptions({ inheritAttrs: false });
</script>

<template>
  <ListsCard only-running />
</template>
