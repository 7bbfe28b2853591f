<script setup lang="ts">
/** Leads from a finished step of the setup to the next one. It is hidden while this screen's own task is due. */
import { computed } from 'vue';
import { useRoute } from 'vue-router';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { labelled } from '../words.ts';
import { usePlace } from '../work.ts';
import { listSetupTasks } from './tasks.ts';
import { TEXTS } from './words.ts';

const { poll } = defineProps<{ poll?: string }>();
const route = useRoute();
const { community } = usePlace();
const tasks = computed(() => listSetupTasks(community.value, poll));
const fallback = computed(() => (poll ? linkTo('', community.value?.community, poll) : '/'));
</script>

<template>
  <RouterLink v-if="tasks.every(({ to }) => to !== route.path)" class="button main" :to="tasks[0]?.to ?? fallback">
    {{ t(tasks[0] ? labelled(TEXTS.nextTask, tasks[0].task.title) : TEXTS.seeNext) }}
  </RouterLink>
</template>
