<script setup lang="ts">
/** Explains why the roll is empty and what to do about it. */
import { computed } from 'vue';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { isInGroup, rolesIn, usePlace } from '../work.ts';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const context = usePlace();
const roles = computed(() => rolesIn(context.community.value));
const mayImport = computed(() => isInGroup(context.community.value));
</script>

<template>
  <div class="empty">
    <p>{{ t(roles.includes('canvasser') ? TEXTS.noBuilding : TEXTS.noRoll) }}</p>
    <RouterLink v-if="mayImport" class="button main" :to="linkTo('roll/import', community)">
      {{ t(TEXTS.import) }}
    </RouterLink>
  </div>
</template>
