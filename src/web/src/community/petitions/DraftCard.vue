<script setup lang="ts">
/** Shows a new petition's wording before its initiator signs it. */
import { TITLES, type Petition } from '../../base/petition.ts';
import { t } from '../../i18n/index.ts';
import { TEXTS } from './words.ts';

defineProps<{ kind: Petition['kind']; text: string }>();
defineEmits<{ edit: [] }>();
</script>

<template>
  <div class="card">
    <p><b>{{ t(TITLES[kind]) }}</b></p>
    <p v-if="text" class="text" lang="zh-CN">{{ text }}</p>
    <p class="small">
      {{ t(TEXTS.firstSigner) }}
      <button type="button" class="quiet" @click="$emit('edit')">{{ t(TEXTS.changeText) }}</button>
    </p>
  </div>
</template>
