<script setup lang="ts">
/** Lists the kinds of problem in the file, marking the current one and those already resolved. */
import { Check } from 'lucide';
import { count } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { questionOf } from './causes.ts';
import type { Queue } from './queue.ts';
import { TEXTS } from './words.ts';

const { queue } = defineProps<{ queue: Queue }>();
defineEmits<{ revise: [] }>();
const { causes, current } = queue;
const describeRowCount = (rows: number) => bilingual(`${count(rows)} 行`, `${count(rows)} row${rows === 1 ? '' : 's'}`);
</script>

<template>
  <section class="card import-queue" aria-labelledby="to-ask">
    <h2 id="to-ask">{{ t(TEXTS.questions) }}</h2>
    <ol>
      <li v-for="(cause, index) in causes" :key="cause.id">
        <button
          v-if="cause.rows > 0"
          type="button"
          :aria-current="cause.id === current?.cause.id ? 'step' : undefined"
          @click="queue.choose(cause.id)"
        >
          <span class="step" aria-hidden="true">{{ index + 1 }}</span>
          <span class="grow">{{ t(questionOf(cause).name) }}</span>
          <span class="small keep">{{ t(describeRowCount(cause.rows)) }}</span>
        </button>
        <button v-else type="button" class="settled" @click="$emit('revise')">
          <span class="step"><AppIcon :icon="Check" /></span>
          <span class="grow">{{ t(questionOf(cause).name) }}</span>
          <span class="small is-good">{{ t(TEXTS.revise) }}</span>
        </button>
      </li>
    </ol>
    <slot />
  </section>
</template>
