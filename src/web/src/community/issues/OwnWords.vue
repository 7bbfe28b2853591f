<script setup lang="ts">
/** Shows the text of an owner's issue or objection, with links to add to it or withdraw it. */
import { t } from '../../i18n/index.ts';
import { OWN } from './words.ts';

defineProps<{
  statement: { readonly text: string; readonly signed_in: boolean };
  /** The URL of the issue or objection. */
  link: string;
  isOpen: boolean;
  canWithdraw: boolean;
}>();
</script>

<template>
  <section class="card">
    <h2>{{ t(statement.signed_in ? OWN.words : OWN.typedWords) }}</h2>
    <p class="text" lang="zh-CN">{{ statement.text }}</p>
    <p v-if="!statement.signed_in" class="soft small">{{ t(OWN.typed) }}</p>
    <template v-if="isOpen">
      <a class="button" :href="`${link}/add`">{{ t(OWN.add) }}</a>
      <a v-if="canWithdraw" class="button" :href="`${link}/withdraw`">{{ t(OWN.withdraw) }}</a>
    </template>
  </section>
</template>
