<script setup lang="ts">
/** Links a first round to its run-off, and a run-off to its first round. */
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { linkTo } from '../link.ts';
import { mayOpen } from '../road/access.ts';
import { rolesIn, usePlace } from '../work.ts';
import { RUN_OFF as T } from './words.ts';

defineProps<{ poll: Schema<'Poll'> }>();
const { community } = usePlace();
</script>

<template>
  <p v-if="poll.run_off" class="panel"
    >{{ say(T.exists) }}
    <RouterLink :to="linkTo('', poll.community, poll.run_off)">{{ say(T.toRunOff) }}</RouterLink></p
  >
  <p v-else-if="poll.follows" class="panel">
    {{ say(T.isRunOff) }}
    <RouterLink v-if="mayOpen('result', rolesIn(community))" :to="linkTo('result', poll.community, poll.follows)">{{
      say(T.toFirst)
    }}</RouterLink>
  </p>
</template>
