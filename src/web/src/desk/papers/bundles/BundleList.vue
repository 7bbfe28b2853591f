<script setup lang="ts">
/** Lists the bundles with their states, followed by the last step. */
import { useTemplateRef, watch } from 'vue';
import { t } from '../../../i18n/index.ts';
import { stateOf, type Bundle } from './bundle.ts';
import { revealRow } from './reveal-row.ts';
import { BUNDLE_STATES, BUNDLES, SUBMIT } from './words.ts';

const { position } = defineProps<{ bundles: readonly Bundle[]; position: number }>();
defineEmits<{ open: [index: number] }>();

const list = useTemplateRef<HTMLElement>('list');
watch([list, () => position], () => revealRow(list.value, position), { flush: 'post' });
</script>

<template>
  <nav class="card count-list" :aria-label="t(BUNDLES.all)">
    <h3>{{ t(BUNDLES.all) }}</h3>
    <ol ref="list">
      <li v-for="(bundle, index) in bundles" :key="index">
        <button type="button" :aria-current="index === position || undefined" @click="$emit('open', index)">
          <span class="grow">{{ t(BUNDLES.name(index + 1)) }}</span>
          <small :class="`bundle-${stateOf(bundle)}`">{{ t(BUNDLE_STATES[stateOf(bundle)]) }}</small>
        </button>
      </li>
      <li>
        <button
          type="button"
          :aria-current="position === bundles.length || undefined"
          @click="$emit('open', bundles.length)"
        >
          {{ t(SUBMIT.heading) }}
        </button>
      </li>
    </ol>
  </nav>
</template>
