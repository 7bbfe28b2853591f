<script setup lang="ts">
/** Says whose registration this is. */
import { room } from '../../base/figures.ts';
import { toAddress } from '../../base/identity/identity.ts';
import { t } from '../../i18n/index.ts';
import type { Registration } from './registry.ts';

defineProps<{ registration: Registration }>();
</script>

<template>
  <p class="register-sub">
    {{ t(room(toAddress(registration.claim.unit))) }}&emsp;<span lang="zh-CN">{{ registration.name }}</span>
  </p>
</template>
