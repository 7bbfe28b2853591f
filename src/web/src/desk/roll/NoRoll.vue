<script setup lang="ts">
/** In the place of an empty roll: why it is empty, and what to do. */
import { computed } from 'vue';
import { say } from '../../base/lang.ts';
import { linkTo } from '../link.ts';
import { isInGroup, rolesIn, usePlace } from '../work.ts';
import { T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const place = usePlace();
const roles = computed(() => rolesIn(place.community.value));
const prepares = computed(() => isInGroup(place.community.value));
</script>

<template>
  <div class="empty">
    <p>{{ say(roles.includes('canvasser') ? T.noBuilding : T.noRoll) }}</p>
    <RouterLink v-if="prepares" class="button main" :to="linkTo('roll/import', community)">{{
      say(T.import)
    }}</RouterLink>
  </div>
</template>
