<script setup lang="ts">
/** A list of labelled sentences, used on screen and in the printed report. */
import { langOf, t } from '../../i18n/index.ts';
import { TONE_SIGNS, type Row } from './sheet.ts';

defineProps<{ rows: readonly Row[] }>();
</script>

<template>
  <dl class="terms">
    <template v-for="({ label, text, tone }, index) in rows" :key="index">
      <dt>
        <span v-if="tone" class="sign" :class="`is-${tone}`" aria-hidden="true">{{ TONE_SIGNS[tone] }}</span>{{ t(label) }}
      </dt>
      <dd :lang="langOf(text)">{{ t(text) }}</dd>
    </template>
  </dl>
</template>
