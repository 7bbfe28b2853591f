<script setup lang="ts">
/** Shows a new petition's wording before its initiator signs it. */
import { say } from '../../base/lang.ts';
import { TITLES, type Petition } from '../../base/petition.ts';
import { T } from './words.ts';

defineProps<{ kind: Petition['kind']; text: string }>();
defineEmits<{ edit: [] }>();
</script>

<template>
  <div class="card">
    <p><b>{{ say(TITLES[kind]) }}</b></p>
    <p v-if="text" class="text" lang="zh-CN">{{ text }}</p>
    <p class="small"
      >{{ say(T.firstSigner) }}
      <button type="button" class="quiet" @click="$emit('edit')">{{ say(T.changeText) }}</button></p
    >
  </div>
</template>
