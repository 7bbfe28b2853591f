<script setup lang="ts">
/** A search field for communities. Its model updates on submit or when cleared, not on every keystroke. */
import { ref } from 'vue';
import { say } from '../../base/lang.ts';
import { T } from './words.ts';

const searchText = defineModel<string>({ required: true });
const typedText = ref(searchText.value);
const submitSearch = (): string => (searchText.value = typedText.value.trim());
</script>

<template>
  <form class="filters" role="search" @submit.prevent="submitSearch">
    <input
      v-model="typedText"
      type="search"
      :placeholder="say(T.findEstate)"
      :aria-label="say(T.findEstate)"
      maxlength="60"
      @search="submitSearch"
    />
    <button type="submit" class="small-button">{{ say(T.searchButton) }}</button>
  </form>
</template>
