<script setup lang="ts">
/** Download buttons for attachments. Staff can use them before the attachments are public. */
import { Paperclip } from 'lucide';
import type { Annex } from '../../base/annex.ts';
import { size } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import './annexes.css';
import { saveAnnex } from './annexes.ts';

const { community, annexes = [] } = defineProps<{ community: string; annexes?: readonly Annex[] | undefined }>();
const { sending, problem, send } = useForm();
</script>

<template>
  <div v-if="annexes.length > 0" class="annex-links">
    <button
      v-for="annex in annexes"
      :key="annex.sha256"
      type="button"
      class="small-button"
      :disabled="sending"
      @click="send(() => saveAnnex(community, annex))"
    >
      <AppIcon :icon="Paperclip" /> <span lang="zh-CN">{{ annex.title }}</span> · {{ size(annex.bytes) }}
    </button>
    <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
  </div>
</template>
