<script setup lang="ts">
/** Everything that happens to envelopes: confirming the boxes, scanning, reviewing, and recording the opening. */
import { computed } from 'vue';
import { t } from '../../i18n/index.ts';
import { deadline } from '../calendar.ts';
import { linkTo } from '../link.ts';
import { closeOf } from '../timeline/dates.ts';
import UnmatchedTicks from './UnmatchedTicks.vue';
import BalancePart from './BalancePart.vue';
import BoxesPart from './BoxesPart.vue';
import type { PaperOverview } from './papers.ts';
import ReviewPart from './ReviewPart.vue';
import ScanPart from './ScanPart.vue';
import SealsPart from './SealsPart.vue';
import { SEALS, TEXTS } from './words.ts';

const { overview, isTeller } = defineProps<{ overview: PaperOverview; isTeller: boolean }>();
defineEmits<{ changed: [] }>();

const path = { community: overview.details.community, poll: overview.details.id };
const isEmptyingBoxes = computed(() => overview.boxes.takes_entries);
const confirmedBoxes = computed(() =>
  isEmptyingBoxes.value ? (overview.boxes.boxes ?? []).filter(({ seal }) => seal) : [],
);
const isBalanced = computed(() => isEmptyingBoxes.value && overview.boxes.balanced === true);
const canScan = computed(() => (isEmptyingBoxes.value ? confirmedBoxes.value.length > 0 : isTeller));
</script>

<template>
  <SealsPart
    v-if="isEmptyingBoxes"
    :poll="overview.details"
    :boxes="overview.boxes.boxes ?? []"
    :is-ready="isBalanced"
    @changed="$emit('changed')"
  />
  <p v-else-if="overview.details.state === 'closed'" class="panel warn">{{ t(TEXTS.late) }}</p>
  <p v-else-if="overview.papers.balance.issued === 0" class="panel">
    {{ t(TEXTS.nonePrinted) }}
    <RouterLink :to="linkTo('papers', path.community, path.poll)">{{ t(TEXTS.print) }}</RouterLink>
  </p>
  <p v-else class="panel">
    {{ t(overview.boxes.emptied_afterwards ? SEALS.sealBefore : TEXTS.recordBefore) }}<strong>{{ t(deadline(closeOf(overview.details) ?? '')) }}</strong>
  </p>
  <p v-if="canScan && !isBalanced && overview.papers.own_outstanding" class="panel warn">
    {{ t(TEXTS.ownPapers(overview.papers.own_outstanding)) }}
  </p>
  <ScanPart v-if="canScan" :path="path" :boxes="confirmedBoxes" @recorded="$emit('changed')" />
  <ReviewPart :path="path" :papers="overview.papers" @changed="$emit('changed')" />
  <UnmatchedTicks v-if="isEmptyingBoxes" :path="path" :boxes="overview.boxes" />
  <BoxesPart
    v-if="isBalanced"
    :poll="overview.details"
    :boxes="overview.boxes"
    can-record
    @changed="$emit('changed')"
  />
  <BalancePart :balance="overview.papers.balance" />
</template>
