<script setup lang="ts">
/** Explains why the roll is empty and what to do about it. */
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { useCommunity } from '../parts/place.ts';
import { TEXTS } from './words.ts';

const { community, hasRole, isEditor } = useCommunity();
</script>

<template>
  <div class="empty">
    <p>{{ t(hasRole('canvasser') ? TEXTS.noBuilding : TEXTS.noRoll) }}</p>
    <RouterLink v-if="isEditor" class="button main" :to="linkTo('roll/import', community)">
      {{ t(TEXTS.import) }}
    </RouterLink>
  </div>
</template>
