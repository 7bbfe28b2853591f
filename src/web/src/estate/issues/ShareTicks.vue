<script setup lang="ts">
/** Which of a raiser's details the property company may see. None is ticked in advance. */
import { say } from '../../base/lang.ts';
import type { Detail } from './issue.ts';
import { DETAILS, T } from './words.ts';

const shares = defineModel<Detail[]>({ required: true });
</script>

<template>
  <fieldset class="field">
    <legend>{{ say(T.shares) }}</legend>
    <p class="hint">{{ say(T.sharesHint) }}</p>
    <label v-for="(name, detail) in DETAILS" :key="detail" class="choice"><input v-model="shares" type="checkbox" :value="detail" /><span>{{ say(name) }}</span></label>
  </fieldset>
</template>
