<script setup lang="ts">
/** A tag that shows the state of an issue. */
import { Check, Clock } from 'lucide';
import { computed } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t } from '../../i18n/index.ts';
import { describeState, type Issue } from './issue.ts';

const { issue } = defineProps<{ issue: Issue }>();
const state = computed(() => describeState(issue));
</script>

<template>
  <span class="tag" :class="state.tone">
    <AppIcon :icon="issue.state === 'closed' ? Check : Clock" />{{ t(state.name) }}
  </span>
</template>
