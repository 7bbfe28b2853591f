<script setup lang="ts">
/** A field for a code from the authenticator app, or a recovery code. */
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';

const code = defineModel<string>({ required: true });

const T = {
  label: said('验证器里的 6 位数字', 'Code from your authenticator app'),
  hint: said(
    '手机不在身边，或者试错太多次，就填一个备用码。',
    'You can enter a recovery code instead, even after too many attempts.',
  ),
};
</script>

<template>
  <TextField
    v-model="code"
    :label="say(T.label)"
    :hint="say(T.hint)"
    :most="40"
    inputmode="numeric"
    autocomplete="one-time-code"
  />
</template>
