<script setup lang="ts">
/** Moves a screen's buttons into the page header, next to the tabs. */
</script>

<template>
  <Teleport defer to="#page-actions"><slot /></Teleport>
</template>
