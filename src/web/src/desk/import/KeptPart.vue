<script setup lang="ts">
/** Lists the flats for which the file is ignored, because it predates a registration or a correction. */
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { TEXTS } from './words.ts';

defineProps<{ community: string; kept: readonly Schema<'ImportWarning'>[] }>();

/** A longer list starts collapsed, so that the button below it stays in view. */
const MAX_EXPANDED = 10;
</script>

<template>
  <details class="panel" :open="kept.length <= MAX_EXPANDED">
    <summary>{{ t(TEXTS.registrationsKept) }}</summary>
    <ul>
      <li v-for="warning in kept" :key="warning.zh">
        {{ t(warning) }}
        <RouterLink
          v-if="warning.claim_number"
          :to="{ path: linkTo('claims', community), query: { claim: warning.claim_number } }"
        >
          {{ t(TEXTS.seeRegistration) }}
        </RouterLink>
      </li>
    </ul>
    <p>{{ t(TEXTS.undoRegistration) }}</p>
  </details>
</template>
