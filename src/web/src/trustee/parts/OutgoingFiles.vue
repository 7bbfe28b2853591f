<script setup lang="ts">
/** Offers the files that an offline trustee must send to the chair. */
import { reactive } from 'vue';
import { saveFile } from '../../guide/files.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { link } from '../state.ts';
import { TEXTS } from '../words.ts';

defineProps<{ files: readonly { readonly action: Bilingual; readonly name: string; readonly text: string }[] }>();
const saved = reactive(new Set<string>());

function save(name: string, text: string): void {
  saveFile(text, name);
  saved.add(name);
}
</script>

<template>
  <div v-if="!link && files.length > 0" class="panel warn">
    <p>{{ t(TEXTS.send) }}</p>
    <button
      v-for="{ action, name, text } in files"
      :key="name"
      type="button"
      class="button"
      :class="{ main: !saved.has(name) }"
      @click="save(name, text)"
    >
      {{ saved.has(name) ? '✓' : '' }}
      {{ t(action) }} ({{ name }})</button>
  </div>
</template>
