<script setup lang="ts">
/** Tabs for the roll screens that the user's roles give access to. */
import { computed } from 'vue';
import { say } from '../../base/lang.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { linkTo } from '../link.ts';
import type { Role } from '../screen.ts';
import { rolesIn, usePlace } from '../work.ts';
import { T } from './words.ts';
import './roll.css';

const { community } = defineProps<{ community: string }>();
const context = usePlace();

const TABS = [
  { path: '', name: T.flats, hiddenFrom: ['auditor'] },
  { path: '/voters', name: T.voters, hiddenFrom: ['canvasser'] },
  { path: '/versions', name: T.versions, hiddenFrom: ['canvasser'] },
  { path: '/namesakes', name: T.namesakes, hiddenFrom: ['canvasser', 'auditor', 'teller'] },
  { path: '/overlaps', name: T.overlaps, hiddenFrom: ['canvasser', 'auditor', 'teller'] },
  { path: '/checks', name: T.checks, hiddenFrom: ['canvasser', 'auditor', 'teller'] },
  { path: '/check-owner', name: T.checkOwner, hiddenFrom: ['chair', 'member', 'auditor'] },
] as const;

const tabs = computed(() => {
  const roles = rolesIn(context.community.value);
  const available = TABS.filter(({ path }) => path !== '/check-owner' || hasPublicAddress());
  return available.filter(({ hiddenFrom }) =>
    roles.some((role) => role !== 'operator' && !(hiddenFrom as readonly Role[]).includes(role)),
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
