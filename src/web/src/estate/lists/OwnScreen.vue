<script setup lang="ts">
/** An owner takes part: the code, then their own entry. What they typed outlives a reload and a pass that expires. */
import { ref } from 'vue';
import { keepDraft } from '../../base/draft.ts';
import { createEntry } from './answers.ts';
import type { NamedList } from './list.ts';
import OwnerGate from './OwnerGate.vue';
import OwnLine from './OwnLine.vue';
import ReadersNote from './ReadersNote.vue';

const { list } = defineProps<{ list: NamedList }>();
defineEmits<{ outdated: [] }>();
const entry = ref(createEntry(list));
keepDraft(`list.${list.id}`, entry.value);

function clearEntry(): void {
  Object.assign(entry.value, createEntry(list));
}
</script>

<template>
  <ReadersNote :list="list" is-brief />
  <OwnerGate v-slot="{ pass, leave }" @other-owner="clearEntry">
    <OwnLine v-model="entry" :list="list" :pass="pass" @leave="leave" @outdated="$emit('outdated')" />
  </OwnerGate>
</template>
