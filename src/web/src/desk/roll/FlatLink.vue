<script setup lang="ts">
/** Names a flat, and links to its details. */
import { RouterLink } from 'vue-router';
import { room } from '../../base/figures.ts';
import { t } from '../../i18n/index.ts';
import { useCommunity } from '../parts/place.ts';
import { linkToFlat, type Address } from './flats.ts';

defineProps<{ flat: Address }>();

const { community } = useCommunity();
</script>

<template>
  <RouterLink :to="linkToFlat(community, flat)">{{ t(room(flat)) }}</RouterLink>
</template>
