<script setup lang="ts">
/** Mentions that another phone is approved for the flat. It is usually a co-owner's, so this is no warning. */
import { computed } from 'vue';
import { day, short } from '../../base/figures.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { state } from '../voting.ts';
import { W as VOTE_TEXTS } from '../words.ts';

const describe = ({ zh, en }: Bilingual): Bilingual =>
  bilingual(
    `${zh}，您家有业主在别的手机或浏览器上登记通过了。`,
    `An owner of this flat was approved on another phone or browser on ${en}.`,
  );

const approvedAt = computed(() => {
  const time = state.session?.approved_at;
  const isElsewhere = state.owners?.every(({ checks }) => checks.every((check) => check.checked_at !== time));
  return isElsewhere ? time : undefined;
});
</script>

<template>
  <div v-if="approvedAt" class="panel small">
    <p class="last">{{ t(describe(short(day(approvedAt)))) }}</p>
    <button type="button" class="quiet" @click="state.aside = 'notMe'">{{ t(VOTE_TEXTS.notMe) }}</button>
  </div>
</template>
