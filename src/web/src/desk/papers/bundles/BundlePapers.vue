<script setup lang="ts">
/** Lists the lines of one bundle. Once the bundle has been compared or handed on, each line shows its short code. */
import { useTemplateRef, watch } from 'vue';
import { t } from '../../../i18n/index.ts';
import type { Item } from '../tally.ts';
import { hasUsedCode, type Bundle } from './bundle.ts';
import { computePaperCode } from './check-code.ts';
import { revealRow } from './reveal-row.ts';
import { BUNDLES } from './words.ts';

const { current } = defineProps<{ items: readonly Item[]; bundle: Bundle; current: number }>();
defineEmits<{ open: [index: number] }>();

const list = useTemplateRef<HTMLElement>('list');
watch([list, () => current], () => revealRow(list.value, current), { flush: 'post' });
</script>

<template>
  <section class="card count-list">
    <h3>{{ t(BUNDLES.papers) }}</h3>
    <ol ref="list">
      <li v-for="(paper, index) in bundle.papers" :key="index">
        <button type="button" :aria-current="index === current || undefined" @click="$emit('open', index)">
          <b class="paper-number">{{ index + 1 }}</b>
          <span class="grow">{{ paper?.join(' ') }}</span>
          <code v-if="paper && hasUsedCode(bundle)">{{ computePaperCode(items, paper, index) }}</code>
        </button>
      </li>
    </ol>
  </section>
</template>
