<script setup lang="ts">
/** Shows the author and text of an objection or issue. Details that the user is not allowed to see are empty. */
import { translateFlat } from '../../base/flat-label.ts';
import { t } from '../../i18n/index.ts';
import type { Statement } from '../../public/objections/statement.ts';
import { day } from '../calendar.ts';
import { TEXTS } from './words.ts';

defineProps<{ statement: Statement & { signed_in: boolean }; at: string }>();
</script>

<template>
  <p>
    <template
      v-for="(detail, index) in [statement.name, t(translateFlat(statement.room))].filter(Boolean)"
      :key="index"
    >
      <span lang="zh-CN">{{ detail }}</span> ·
    </template>
    <template v-if="statement.contact">
      {{ t(TEXTS.reach) }}
      <span lang="zh-CN">{{ statement.contact }}</span> ·
    </template>
    <span class="soft">{{ t(day(at)) }}</span>
    {{ ' ' }}
    <span v-if="statement.signed_in" class="tag good">{{ t(TEXTS.signedIn) }}</span>
  </p>
  <h3>{{ t(TEXTS.text) }}</h3>
  <p class="panel text" lang="zh-CN">{{ statement.text }}</p>
</template>
