<script setup lang="ts">
/** Lists the result of each verification step that ran on this device. */
import { Check, X } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t, type Bilingual } from '../../i18n/index.ts';

defineProps<{ findings: readonly { readonly ok: boolean; readonly said: Bilingual }[]; failedPrefix?: string }>();
</script>

<template>
  <ul class="findings">
    <li v-for="({ ok, said }, index) in findings" :key="index" :class="ok ? 'passed' : 'failed'">
      <AppIcon :icon="ok ? Check : X" />
      <span class="grow">
        {{ ok ? '' : failedPrefix }}{{ t(said) }}
      </span>
    </li>
  </ul>
</template>
