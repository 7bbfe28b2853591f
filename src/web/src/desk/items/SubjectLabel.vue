<script setup lang="ts">
/** Names a legal subject, with an example and the majority that it needs. */
import { computed } from 'vue';
import { t } from '../../i18n/index.ts';
import './items.css';
import { labelMajority, SUBJECTS } from './subjects.ts';

const { subject } = defineProps<{ subject: string }>();
const words = computed(() => SUBJECTS[subject]);
</script>

<template>
  <span v-if="words" class="subject-label">
    <strong>{{ t(words.name) }}</strong>
    <small>{{ t(words.example) }} · <b>{{ t(labelMajority(subject)) }}</b></small>
  </span>
</template>
