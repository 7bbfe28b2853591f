<script setup lang="ts">
/** Checkboxes for the reporter's personal details that the property company may see. None is ticked by default. */
import { t } from '../../i18n/index.ts';
import type { PersonalDetail } from './issue.ts';
import { PERSONAL_DETAILS, TEXTS } from './words.ts';

const sharedDetails = defineModel<PersonalDetail[]>({ required: true });
</script>

<template>
  <fieldset class="field">
    <legend>{{ t(TEXTS.sharedDetails) }}</legend>
    <p class="hint">{{ t(TEXTS.sharedDetailsHint) }}</p>
    <label v-for="(name, detail) in PERSONAL_DETAILS" :key="detail" class="choice">
      <input v-model="sharedDetails" type="checkbox" :value="detail" />
      <span>{{ t(name) }}</span>
    </label>
  </fieldset>
</template>
