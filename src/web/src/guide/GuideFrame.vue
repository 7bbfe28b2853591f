<script setup lang="ts">
/** The frame of a page that leads somebody through steps: where they are, what the page is doing, and what went wrong. */
import { useTemplateRef, watch, watchEffect } from 'vue';
import { said, type Said } from '../audit/said.ts';
import { say } from '../base/lang.ts';
import ReadingTools from '../base/ReadingTools.vue';
import { task } from './task.ts';

const { title, stages, at, heading } = defineProps<{ title: Said; stages: readonly Said[]; at: number; heading: Said }>();
const [main, top, alert] = [useTemplateRef<HTMLElement>('main'), useTemplateRef<HTMLElement>('top'), useTemplateRef<HTMLElement>('alert')];

// With the step, so that a tab in the background shows when it is one's turn.
watchEffect(() => (document.title = `${say(heading)} · ${say(title)}`));
watch(() => heading, () => top.value?.focus(), { flush: 'post' });
watch(() => task.trouble, () => alert.value?.focus(), { flush: 'post' });

const STAGES = said('步骤', 'Steps');
</script>

<template>
  <header>
    <slot name="banner" />
    <h1>{{ say(title) }}</h1>
    <ReadingTools :reads="() => main?.innerText ?? ''" />
    <ol class="stages" :aria-label="say(STAGES)">
      <li v-for="(stage, index) in stages" :key="index" :aria-current="index === at ? 'step' : undefined">{{ index < at ? '✓' : index + 1 }} {{ say(stage) }}</li>
    </ol>
  </header>
  <main ref="main" :aria-busy="task.doing !== undefined">
    <slot name="about" />
    <h2 ref="top" tabindex="-1">{{ say(heading) }}</h2>
    <p v-if="task.trouble" ref="alert" class="panel bad" role="alert" tabindex="-1">✗ {{ say(task.trouble) }}</p>
    <slot />
    <p class="doing" role="status">{{ task.doing && say(task.doing) }}</p>
  </main>
</template>
