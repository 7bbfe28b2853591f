<script setup lang="ts">
/** Owner registration (业主登记), which is available at any time. */
import RegisterPart from '../../public/claims/RegisterPart.vue';
import type { Community } from '../community.ts';

defineProps<{ community: Community; subpath: string }>();
</script>

<template>
  <RegisterPart :community="community.id" part="register" :subpath="subpath" has-community-page />
</template>
