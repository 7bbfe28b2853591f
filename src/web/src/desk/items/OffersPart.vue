<script setup lang="ts">
/** Shows the comparison of offers as owners see it. Staff can open the attachments before the announcement. */
import OfferTable from '../../base/parts/OfferTable.vue';
import type { Schema } from '../../base/query.ts';
import AnnexLinks from '../annexes/AnnexLinks.vue';
import { usePlace } from '../work.ts';

defineProps<{ columns: readonly string[]; offers: readonly Schema<'Offer'>[] }>();
const { community } = usePlace();
</script>

<template>
  <OfferTable :columns="columns" :offers="offers">
    <template #annexes="{ offer }">
      <AnnexLinks :community="community?.community ?? ''" :annexes="offer.annexes" />
    </template>
  </OfferTable>
</template>
