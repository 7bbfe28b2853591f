<script setup lang="ts">
/** The layout for step-by-step pages, showing the current step, any running task and any error. */
import { Check } from 'lucide';
import { useTemplateRef, watch, watchEffect } from 'vue';
import AppIcon from '../base/parts/AppIcon.vue';
import BrandMark from '../base/parts/BrandMark.vue';
import PhoneFrame from '../base/parts/PhoneFrame.vue';
import { bilingual, t, type Bilingual } from '../i18n/index.ts';
import StatusNote from './StatusNote.vue';
import { task } from './task.ts';

const { title, stages, at, heading } = defineProps<{
  title: Bilingual;
  stages: readonly Bilingual[];
  at: number;
  heading: Bilingual;
}>();
const main = useTemplateRef<HTMLElement>('main');
const top = useTemplateRef<HTMLElement>('top');
const alert = useTemplateRef<{ $el: HTMLElement }>('alert');

// Include the step in the title, so that a background tab shows when it is the user's turn.
watchEffect(() => (document.title = `${t(heading)} · ${t(title)}`));
watch(
  () => heading,
  () => top.value?.focus(),
  { flush: 'post' },
);
watch(
  () => task.trouble,
  () => alert.value?.$el.focus(),
  { flush: 'post' },
);

const STAGES = bilingual('步骤', 'Steps');
</script>

<template>
  <PhoneFrame :reads="() => main?.innerText ?? ''">
    <template #head>
      <BrandMark />
      <h1>{{ t(title) }}</h1>
    </template>
    <template #below>
      <ol class="stages" :aria-label="t(STAGES)">
        <li
          v-for="(stage, index) in stages"
          :key="index"
          :class="{ done: index < at }"
          :aria-current="index === at ? 'step' : undefined"
        >
          <AppIcon v-if="index < at" :icon="Check" />{{ t(stage) }}
        </li>
      </ol>
    </template>
    <main ref="main" :aria-busy="task.doing !== undefined">
      <slot name="about" />
      <h2 ref="top" tabindex="-1">{{ t(heading) }}</h2>
      <StatusNote v-if="task.trouble" ref="alert" tone="bad" :text="task.trouble" role="alert" tabindex="-1" />
      <slot />
      <div role="status"><div v-if="task.doing" class="doing">{{ t(task.doing) }}</div></div>
    </main>
  </PhoneFrame>
</template>
