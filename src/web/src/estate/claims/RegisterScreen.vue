<script setup lang="ts">
/** Owner registration (业主登记), which is available at any time. */
import RegisterPart from '../../public/claims/RegisterPart.vue';
import type { Estate } from '../estate.ts';

defineProps<{ estate: Estate; subpath: string }>();
</script>

<template>
  <RegisterPart :community="estate.id" part="register" :subpath="subpath" has-estate-page />
</template>
