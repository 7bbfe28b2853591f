<script setup lang="ts">
/** A row that stands for one registration. */
import { room } from '../../base/figures.ts';
import { toAddress } from '../../base/identity/identity.ts';
import GoRow from '../../base/parts/GoRow.vue';
import { t } from '../../i18n/index.ts';
import type { Registration } from './registry.ts';
import { STAGES } from './words.ts';

defineProps<{ registration: Registration }>();
</script>

<template>
  <GoRow>
    <span class="grow">
      <b lang="zh-CN">{{ registration.name }}</b>
      <span class="soft below">{{ t(room(toAddress(registration.claim.unit))) }}</span>
    </span>
    <span class="tag" :class="STAGES[registration.enrolment.stage].tone">
      {{ t(STAGES[registration.enrolment.stage].name) }}
    </span>
  </GoRow>
</template>
