<script setup lang="ts">
/** Names a legal subject, with an example and the majority that it needs. */
import { computed } from 'vue';
import { say } from '../../base/lang.ts';
import './items.css';
import { labelMajority, SUBJECTS } from './subjects.ts';

const { subject } = defineProps<{ subject: string }>();
const words = computed(() => SUBJECTS[subject]);
</script>

<template>
  <span v-if="words" class="subject-label">
    <strong>{{ say(words.name) }}</strong>
    <small>{{ say(words.example) }} · <b>{{ say(labelMajority(subject)) }}</b></small>
  </span>
</template>
