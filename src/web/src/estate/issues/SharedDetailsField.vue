<script setup lang="ts">
/** Checkboxes for the reporter's personal details that the property company may see. None is ticked by default. */
import { say } from '../../base/lang.ts';
import type { PersonalDetail } from './issue.ts';
import { PERSONAL_DETAILS, T } from './words.ts';

const sharedDetails = defineModel<PersonalDetail[]>({ required: true });
</script>

<template>
  <fieldset class="field">
    <legend>{{ say(T.sharedDetails) }}</legend>
    <p class="hint">{{ say(T.sharedDetailsHint) }}</p>
    <label v-for="(name, detail) in PERSONAL_DETAILS" :key="detail" class="choice"
      ><input v-model="sharedDetails" type="checkbox" :value="detail" /><span>{{ say(name) }}</span></label
    >
  </fieldset>
</template>
