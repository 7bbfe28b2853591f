<script setup lang="ts">
/** A search field for communities. Its model updates on submit or when cleared, not on every keystroke. */
import { ref } from 'vue';
import { t } from '../../i18n/index.ts';
import { TEXTS } from './words.ts';

const searchText = defineModel<string>({ required: true });
const typedText = ref(searchText.value);
const submitSearch = (): string => (searchText.value = typedText.value.trim());
</script>

<template>
  <form class="filters" role="search" @submit.prevent="submitSearch">
    <input
      v-model="typedText"
      type="search"
      :placeholder="t(TEXTS.findCommunity)"
      :aria-label="t(TEXTS.findCommunity)"
      maxlength="60"
      @search="submitSearch"
    />
    <button type="submit" class="small-button">{{ t(TEXTS.searchButton) }}</button>
  </form>
</template>
