<script setup lang="ts">
/** Links to the official totals. It shows nothing for a roll that began with an import. */
import { useQuery } from '../../../base/query.ts';
import { t } from '../../../i18n/index.ts';
import { linkTo } from '../../link.ts';
import { loadCompleteness } from './totals.ts';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const completeness = useQuery(() => loadCompleteness(community));
</script>

<template>
  <p v-if="completeness.value?.is_required" class="panel" :class="{ warn: !completeness.value.is_complete }">
    {{ t(completeness.value.is_complete ? TEXTS.complete : TEXTS.incomplete) }}
    <RouterLink :to="linkTo('roll/totals', community)">{{ t(TEXTS.heading) }}</RouterLink>
  </p>
</template>
