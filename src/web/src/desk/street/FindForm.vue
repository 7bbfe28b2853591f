<script setup lang="ts">
/** A search field for estates. Its model updates on submit or when cleared, not on every keystroke. */
import { ref } from 'vue';
import { say } from '../../base/lang.ts';
import { T } from './words.ts';

const words = defineModel<string>({ required: true });
const typed = ref(words.value);
const find = (): string => (words.value = typed.value.trim());
</script>

<template>
  <form class="filters" role="search" @submit.prevent="find">
    <input v-model="typed" type="search" :placeholder="say(T.find)" :aria-label="say(T.find)" maxlength="60" @search="find" />
    <button type="submit" class="small-button">{{ say(T.search) }}</button>
  </form>
</template>
