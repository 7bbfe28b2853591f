<script setup lang="ts">
/** Offers the files that an offline trustee must send to the chair. */
import { reactive } from 'vue';
import type { Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { saveFile } from '../../guide/files.ts';
import { link } from '../state.ts';
import { T } from '../words.ts';

defineProps<{ files: readonly { readonly action: Said; readonly name: string; readonly text: string }[] }>();
const saved = reactive(new Set<string>());

function save(name: string, text: string): void {
  saveFile(text, name);
  saved.add(name);
}
</script>

<template>
  <div v-if="!link && files.length > 0" class="panel warn">
    <p>{{ say(T.send) }}</p>
    <button
      v-for="{ action, name, text } in files"
      :key="name"
      type="button"
      class="button"
      :class="{ main: !saved.has(name) }"
      @click="save(name, text)"
      >{{ saved.has(name) ? '✓' : '' }} {{ say(action) }} ({{ name }})</button
    >
  </div>
</template>
