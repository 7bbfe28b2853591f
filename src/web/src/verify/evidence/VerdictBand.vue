<script setup lang="ts">
/** The verdict on a file or a receipt. It takes the focus, so that it is read aloud and the keyboard starts there. */
import { Check, CircleHelp, X } from 'lucide';
import { onMounted, useTemplateRef } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import type { Tone } from '../sheet/sheet.ts';

// `hasTurnout` selects the layout with room for the turnout.
defineProps<{ subject: string | undefined; tone: Tone; headline: Bilingual; hasTurnout?: boolean }>();
const ICONS = { passed: Check, failed: X, open: CircleHelp };

const card = useTemplateRef<HTMLElement>('card');
onMounted(() => card.value?.focus({ preventScroll: true }));
</script>

<template>
  <p v-if="subject" class="poll" lang="zh-CN">{{ subject }}</p>
  <div ref="card" class="card band verdict" :class="[{ plain: !hasTurnout }, tone]" tabindex="-1" role="status">
    <span class="tile"><AppIcon :icon="ICONS[tone]" /></span>
    <h2>{{ t(headline) }}</h2>
    <slot />
  </div>
</template>
