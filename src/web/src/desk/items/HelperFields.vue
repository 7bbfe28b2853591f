<script setup lang="ts">
/** The contact fields that are shown when a poll is created. */
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import type { Helper } from './contact.ts';
import { TEXTS } from './words.ts';

defineProps<{ wrong: Readonly<Record<string, string>> }>();
const helper = defineModel<Helper>({ required: true });
</script>

<template>
  <fieldset class="helper-fields">
    <legend>{{ t(TEXTS.contact) }}</legend>
    <p class="soft">{{ t(TEXTS.contactOnce) }}</p>
    <div>
      <TextField v-model="helper.name" :label="t(TEXTS.name)" :most="19" />
      <TextField
        v-model="helper.phone"
        type="tel"
        autocomplete="off"
        :label="t(TEXTS.phone)"
        :most="19"
        :wrong="wrong['phone']"
      />
      <TextField v-model="helper.place" :label="t(TEXTS.helperPlace)" :most="40" />
    </div>
  </fieldset>
</template>
