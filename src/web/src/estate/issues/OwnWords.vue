<script setup lang="ts">
/** What an owner wrote in an issue or an objection, with the ways to add to it and to withdraw it. */
import { say } from '../../base/lang.ts';
import { OWN } from './words.ts';

defineProps<{
  statement: { readonly text: string; readonly signed_in: boolean };
  /** The address of its screen. */
  link: string;
  isOpen: boolean;
  canWithdraw: boolean;
}>();
</script>

<template>
  <section class="card">
    <h2>{{ say(statement.signed_in ? OWN.words : OWN.typedWords) }}</h2>
    <p class="text" lang="zh-CN">{{ statement.text }}</p>
    <p v-if="!statement.signed_in" class="soft small">{{ say(OWN.typed) }}</p>
    <template v-if="isOpen">
      <a class="button" :href="`${link}/add`">{{ say(OWN.add) }}</a>
      <a v-if="canWithdraw" class="button" :href="`${link}/withdraw`">{{ say(OWN.withdraw) }}</a>
    </template>
  </section>
</template>
