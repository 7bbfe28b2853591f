<script setup lang="ts">
/** Heading of the roll's screens, and the way from one to another, as far as somebody's role leads. */
import { computed } from 'vue';
import { say } from '../../base/lang.ts';
import { linkTo } from '../link.ts';
import type { Role } from '../screen.ts';
import { rolesIn, usePlace } from '../work.ts';
import { T } from './words.ts';
import './roll.css';

const { community } = defineProps<{ community: string }>();
const place = usePlace();
const TABS = [
  { path: '', name: T.flats, not: ['auditor'] },
  { path: '/voters', name: T.voters, not: ['canvasser'] },
  { path: '/versions', name: T.versions, not: ['canvasser'] },
  { path: '/namesakes', name: T.namesakes, not: ['canvasser', 'auditor', 'teller'] },
  { path: '/overlaps', name: T.overlaps, not: ['canvasser', 'auditor', 'teller'] },
  { path: '/checks', name: T.checks, not: ['canvasser', 'auditor', 'teller'] },
] as const;
const tabs = computed(() => {
  const roles = rolesIn(place.community.value);
  return TABS.filter(({ not }) =>
    roles.some((role) => role !== 'operator' && !(not as readonly Role[]).includes(role)),
  );
});
</script>

<template>
  <nav v-if="tabs.length > 1" class="subtabs" :aria-label="say(T.parts)">
    <RouterLink v-for="tab in tabs" :key="tab.path" :to="linkTo(`roll${tab.path}`, community)">{{
      say(tab.name)
    }}</RouterLink>
  </nav>
</template>
