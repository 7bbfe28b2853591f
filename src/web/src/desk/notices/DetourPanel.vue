<script setup lang="ts">
/** Says why a notice must not be posted, and links to what to do instead. */
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import type { Detour } from './outdated.ts';

defineProps<{ community: string; poll: string; detour: Detour }>();
</script>

<template>
  <p class="panel warn">
    {{ t(detour.reason) }}
    <RouterLink class="small-button" :to="linkTo(detour.path, community, poll)">{{ t(detour.action) }}</RouterLink>
  </p>
</template>
