<script setup lang="ts">
/** Links a first round to its run-off, and a run-off to its first round. */
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { mayOpen } from '../screens.ts';
import { usePlace } from '../work.ts';
import { RUN_OFF } from './words.ts';

defineProps<{ poll: Schema<'Poll'> }>();
const { roles } = usePlace();
</script>

<template>
  <p v-if="poll.run_off" class="panel">
    {{ t(RUN_OFF.exists) }}
    <RouterLink :to="linkTo('', poll.community, poll.run_off)">{{ t(RUN_OFF.toRunOff) }}</RouterLink>
  </p>
  <p v-else-if="poll.follows" class="panel">
    {{ t(RUN_OFF.isRunOff) }}
    <RouterLink v-if="mayOpen('result', roles)" :to="linkTo('result', poll.community, poll.follows)">
      {{ t(RUN_OFF.toFirst) }}
    </RouterLink>
  </p>
</template>
