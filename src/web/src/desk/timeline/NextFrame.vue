<script setup lang="ts">
/** The highlighted card that tells the user what to do next. */
import { t } from '../../i18n/index.ts';
import './timeline.css';
import { TEXTS } from './words.ts';

defineProps<{
  heading: string;
  /** Precedes the heading on a screen that covers several communities. */
  communityName?: string | undefined;
  when?: string | undefined;
  /** Whether the user has nothing to do but wait. */
  isWait?: boolean | undefined;
}>();
defineSlots<{ default(): unknown; buttons(): unknown; beside?(): unknown }>();
</script>

<template>
  <section class="next-step">
    <div class="what">
      <p>
        <span class="tag lamp">{{ t(isWait ? TEXTS.now : TEXTS.next) }}</span>{{ when }}
      </p>
      <h2>
        <span v-if="communityName" lang="zh-CN">{{ `${communityName} · ` }}</span>{{ heading }}
      </h2>
      <slot />
      <div class="buttons"><slot name="buttons" /></div>
    </div>
    <slot name="beside" />
  </section>
</template>
