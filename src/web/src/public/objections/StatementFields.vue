<script setup lang="ts">
/** The text and contact fields of an objection or issue. */
import TextField from '../../base/parts/TextField.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import type { Sender } from './sender.ts';
import SenderLine from './SenderLine.vue';
import type { Statement } from './statement.ts';

type Words = Readonly<Record<keyof Statement, Bilingual> & Partial<Record<`${keyof Statement}Hint`, Bilingual>>>;
const { words, sender } = defineProps<{
  words: Words;
  wrong: Readonly<Record<string, string>>;
  /** Set when users enter their own details, which enables autofill for the name and phone number. */
  sender?: Sender;
}>();
const isOwn = sender !== undefined;
const fields = defineModel<Statement>({ required: true });
// Put the empty fields first, so that they are visible on a phone.
const parts = isOwn && fields.value.name ? ['contact', 'who'] : ['who', 'contact'];

function hint(field: keyof Statement): string {
  const text = words[`${field}Hint`];
  return text ? t(text) : '';
}
</script>

<template>
  <TextField
    v-model="fields.text"
    :label="t(words.text)"
    :hint="hint('text')"
    :lines="5"
    :most="2000"
    :wrong="wrong['text']"
  />
  <SenderLine v-if="sender" :sender="sender" />
  <template v-for="part in !sender || sender.isTyping ? parts : []" :key="part">
    <TextField
      v-if="part === 'contact'"
      v-model="fields.contact"
      :label="t(words.contact)"
      :hint="hint('contact')"
      :most="100"
      :type="isOwn ? 'tel' : 'text'"
      :wrong="wrong['contact']"
    />
    <template v-else>
      <TextField
        v-model="fields.name"
        :label="t(words.name)"
        :hint="hint('name')"
        :most="40"
        :autocomplete="isOwn ? 'name' : 'off'"
        :wrong="wrong['name']"
      />
      <TextField v-model="fields.room" :label="t(words.room)" :hint="hint('room')" :most="60" :wrong="wrong['room']" />
    </template>
  </template>
</template>
