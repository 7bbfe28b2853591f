<script setup lang="ts">
/** The layout for step-by-step pages, showing the current step, any running task and any error. */
import { Check, CircleX } from 'lucide';
import { useTemplateRef, watch, watchEffect } from 'vue';
import { said, type Said } from '../audit/said.ts';
import { say } from '../base/lang.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import BrandMark from '../base/parts/BrandMark.vue';
import PhoneFrame from '../base/parts/PhoneFrame.vue';
import { task } from './task.ts';

const { title, stages, at, heading } = defineProps<{
  title: Said;
  stages: readonly Said[];
  at: number;
  heading: Said;
}>();
const main = useTemplateRef<HTMLElement>('main');
const top = useTemplateRef<HTMLElement>('top');
const alert = useTemplateRef<HTMLElement>('alert');

// Include the step in the title, so that a background tab shows when it is the user's turn.
watchEffect(() => (document.title = `${say(heading)} · ${say(title)}`));
watch(
  () => heading,
  () => top.value?.focus(),
  { flush: 'post' },
);
watch(
  () => task.trouble,
  () => alert.value?.focus(),
  { flush: 'post' },
);

const STAGES = said('步骤', 'Steps');
</script>

<template>
  <PhoneFrame :reads="() => main?.innerText ?? ''">
    <template #head><BrandMark /><h1>{{ say(title) }}</h1></template>
    <template #below>
      <ol class="stages" :aria-label="say(STAGES)">
        <li
          v-for="(stage, index) in stages"
          :key="index"
          :class="{ done: index < at }"
          :aria-current="index === at ? 'step' : undefined"
        >
          <AppIcon v-if="index < at" :icon="Check" />{{ say(stage) }}
        </li>
      </ol>
    </template>
    <main ref="main" :aria-busy="task.doing !== undefined">
      <slot name="about" />
      <h2 ref="top" tabindex="-1">{{ say(heading) }}</h2>
      <p v-if="task.trouble" ref="alert" class="note bad" role="alert" tabindex="-1"
        ><AppIcon :icon="CircleX" />{{ say(task.trouble) }}</p
      >
      <slot />
      <div role="status"><div v-if="task.doing" class="doing">{{ say(task.doing) }}</div></div>
    </main>
  </PhoneFrame>
</template>
