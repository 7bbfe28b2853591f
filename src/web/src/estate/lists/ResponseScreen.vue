<script setup lang="ts">
/** Verifies an owner by SMS code, then shows the response form. The input is kept if the page reloads or the pass expires. */
import { ref } from 'vue';
import { keepDraft } from '../../base/draft.ts';
import { createResponseInput } from './answers.ts';
import type { NamedList } from './list.ts';
import OwnerGate from './OwnerGate.vue';
import MyResponse from './MyResponse.vue';
import ReadersNote from './ReadersNote.vue';

const { list } = defineProps<{ list: NamedList; estateName: string }>();
defineEmits<{ outdated: [] }>();
const input = ref(createResponseInput(list));
keepDraft(`list.${list.id}`, input.value);

function clearInput(): void {
  Object.assign(input.value, createResponseInput(list));
}
</script>

<template>
  <ReadersNote :list="list" is-brief />
  <OwnerGate v-slot="{ pass, leave }" @other-owner="clearInput">
    <MyResponse v-model="input" :list="list" :estate-name="estateName" :pass="pass" @leave="leave" @outdated="$emit('outdated')" />
  </OwnerGate>
</template>
