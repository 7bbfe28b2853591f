<script setup lang="ts">
/** Lists the flats for which the file is outdated, and lets the user choose the file's values anyway. */
import { computed } from 'vue';
import { room } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { TEXTS } from './words.ts';

const { kept } = defineProps<{ community: string; kept: readonly Schema<'ImportWarning'>[] }>();
/** The chosen warnings, identified by their Chinese text. A choice lapses if its warning changes. */
const chosen = defineModel<string[]>({ required: true });
const hasRegistrations = computed(() => kept.some((warning) => warning.claim_number));

/** A longer list starts collapsed, so that the button below it stays in view. */
const MAX_EXPANDED = 10;

const preferFile = (unit: Schema<'Address'>) =>
  bilingual(`${room(unit).zh}：文件是对的，改用文件里的`, `${room(unit).en}: the file is right, so use it`);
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
        <label v-else class="choice">
          <input v-model="chosen" type="checkbox" :value="warning.zh" />
          <span>{{ t(preferFile(warning.unit)) }}</span>
        </label>
      </li>
    </ul>
    <p v-if="hasRegistrations">{{ t(TEXTS.undoRegistration) }}</p>
  </details>
</template>
