<script setup lang="ts">
/** The contact fields that are shown when a poll is created. */
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import type { Helper } from './contact.ts';
import { T } from './words.ts';

defineProps<{ wrong: Readonly<Record<string, string>> }>();
const helper = defineModel<Helper>({ required: true });
</script>

<template>
  <fieldset class="helper-fields">
    <legend>{{ say(T.contact) }}</legend>
    <p class="soft">{{ say(T.contactOnce) }}</p>
    <div>
      <TextField v-model="helper.name" :label="say(T.name)" :most="19" />
      <TextField
        v-model="helper.phone"
        type="tel"
        inputmode="tel"
        :label="say(T.phone)"
        :most="19"
        :wrong="wrong['phone']"
      />
      <TextField v-model="helper.place" :label="say(T.helperPlace)" :most="40" />
    </div>
  </fieldset>
</template>
