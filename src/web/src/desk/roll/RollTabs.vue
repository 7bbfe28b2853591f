<script setup lang="ts">
/** Tabs for the roll screens that the user's roles give access to. */
import { computed } from 'vue';
import { hasPublicAddress } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { useCommunity } from '../parts/place.ts';
import type { Role } from '../screen.ts';
import { TEXTS } from './words.ts';
import './roll.css';

const { community, roles } = useCommunity();

const TABS = [
  { path: '', name: TEXTS.flats, hiddenFrom: ['auditor'] },
  { path: '/voters', name: TEXTS.voters, hiddenFrom: ['canvasser'] },
  { path: '/versions', name: TEXTS.versions, hiddenFrom: ['canvasser'] },
  { path: '/namesakes', name: TEXTS.namesakes, hiddenFrom: ['canvasser', 'auditor', 'teller'] },
  { path: '/overlaps', name: TEXTS.overlaps, hiddenFrom: ['canvasser', 'auditor', 'teller'] },
  { path: '/check-owner', name: TEXTS.checkOwner, hiddenFrom: ['chair', 'member', 'supervisor', 'auditor'] },
] as const;

const tabs = computed(() => {
  const available = TABS.filter(({ path }) => path !== '/check-owner' || hasPublicAddress());
  return available.filter(({ hiddenFrom }) =>
    roles.value.some((role) => role !== 'operator' && !(hiddenFrom as readonly Role[]).includes(role)),
  );
});
</script>

<template>
  <nav v-if="tabs.length > 1" class="subtabs" :aria-label="t(TEXTS.parts)">
    <RouterLink v-for="tab in tabs" :key="tab.path" :to="linkTo(`roll${tab.path}`, community)">
      {{ t(tab.name) }}
    </RouterLink>
  </nav>
</template>
