<script setup lang="ts">
/** Asks for a flat, a name and an optional phone number. No code is sent, so it may be a landline or abroad. */
import FlatField from '../../base/identity/FlatField.vue';
import { findFlatError } from '../../base/identity/identity.ts';
import TextField from '../../base/parts/TextField.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import type { Sender } from './sender.ts';
import { STEP_TEXTS } from './words.ts';

defineProps<{
  community: string;
  wrong: Readonly<Record<string, string>>;
  nameLabel?: Bilingual;
  nameRemark: Bilingual;
  phoneRemark: Bilingual;
}>();
const sender = defineModel<Sender>({ required: true });
</script>

<template>
  <FlatField v-model="sender.unit" :community="community" :wrong="findFlatError(wrong)" />
  <TextField
    v-model="sender.name"
    :label="t(nameLabel ?? STEP_TEXTS.name)"
    :remark="t(nameRemark)"
    :most="60"
    autocomplete="name"
    :wrong="wrong['name']"
  />
  <TextField
    v-model="sender.phone"
    :label="t(STEP_TEXTS.phone)"
    :remark="t(phoneRemark)"
    type="tel"
    optional
    :wrong="wrong['phone']"
  />
</template>
