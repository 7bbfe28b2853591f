<script setup lang="ts">
/** Tells a chair who has no independent colleague left what a rejection will do, before she publishes it. */
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { readRulings } from '../rulings/rulings.ts';
import { TEXTS } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const rulings = useQuery(() => readRulings(community, poll));
</script>

<template>
  <p v-if="rulings.value?.chair_alone" class="panel warn" role="status">{{ t(TEXTS.rejectingAlone) }}</p>
</template>
