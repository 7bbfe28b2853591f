<script setup lang="ts">
/**
 * Links to a task's screen, or offers "Mark as done" for work done outside Yepiao. For a colleague's task, it shows who
 * is responsible.
 */
import { computed } from 'vue';
import { useRoute } from 'vue-router';
import { t } from '../../i18n/index.ts';
import { labelled } from '../words.ts';
import type { TaskLine } from './tasks.ts';
import TickButton from './TickButton.vue';
import { formatResponsibleRoles } from './words.ts';

const { line, isMain } = defineProps<{ line: TaskLine; isMain: boolean }>();
const route = useRoute();
const task = computed(() => line.task);
</script>

<template>
  <small v-if="!task.mine">{{ t(formatResponsibleRoles(task.roles)) }}</small>
  <TickButton v-else-if="task.only_tick" :line="line" :is-main="isMain" />
  <RouterLink
    v-else-if="line.to !== route.path"
    :class="isMain ? 'button main' : 'small-button'"
    :to="line.to"
    :aria-current="undefined"
    :aria-label="t(labelled(task.button, task.title))"
  >
    {{ t(task.button) }}
  </RouterLink>
</template>
