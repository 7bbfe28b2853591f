<script setup lang="ts">
/** Lists the result of each verification step that ran on this device. */
import { Check, X } from 'lucide';
import type { Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';

defineProps<{ findings: readonly { readonly ok: boolean; readonly said: Said }[]; failedPrefix?: string }>();
</script>

<template>
  <ul class="findings">
    <li v-for="({ ok, said }, index) in findings" :key="index" :class="ok ? 'passed' : 'failed'">
      <AppIcon :icon="ok ? Check : X" /><span class="grow">{{ ok ? '' : failedPrefix }}{{ say(said) }}</span>
    </li>
  </ul>
</template>
