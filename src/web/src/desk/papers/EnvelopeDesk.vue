<script setup lang="ts">
/** Everything that happens to envelopes: confirming the boxes, scanning, reviewing, and recording the opening. */
import { computed, ref } from 'vue';
import { t } from '../../i18n/index.ts';
import { deadline } from '../calendar.ts';
import { linkTo } from '../link.ts';
import { closeOf } from '../timeline/dates.ts';
import BoxRow from './BoxRow.vue';
import UnmatchedTicks from './UnmatchedTicks.vue';
import BalancePart from './BalancePart.vue';
import BoxesPart from './BoxesPart.vue';
import type { PaperOverview } from './papers.ts';
import ReviewPart from './ReviewPart.vue';
import ScanPart from './ScanPart.vue';
import { SEALS, TEXTS } from './words.ts';

const { overview, isTeller } = defineProps<{ overview: PaperOverview; isTeller: boolean }>();
const emit = defineEmits<{ changed: [] }>();

const path = { community: overview.details.community, poll: overview.details.id };
const isEmptyingBoxes = computed(() => overview.boxes.takes_entries);
const boxes = computed(() => overview.boxes.boxes ?? []);
const confirmedBoxes = computed(() => (isEmptyingBoxes.value ? boxes.value.filter(({ seal }) => seal) : []));
const isBalanced = computed(() => isEmptyingBoxes.value && overview.boxes.balanced === true);
const canScan = computed(() => (isEmptyingBoxes.value ? confirmedBoxes.value.length > 0 : isTeller));

const isAddingBox = ref(false);

function finishAddingBox(): void {
  isAddingBox.value = false;
  emit('changed');
}
</script>

<template>
  <section v-if="isEmptyingBoxes" class="card">
    <h2>{{ t(SEALS.heading) }}</h2>
    <p v-if="confirmedBoxes.length === 0">{{ t(SEALS.how) }}</p>
    <p
      v-else-if="boxes.every(({ state, proposal }) => state === 'balanced' && !proposal)"
      class="panel"
      :class="isBalanced ? 'good' : 'warn'"
      role="status"
    >
      {{ t(isBalanced ? SEALS.next : SEALS.unsettled) }}
    </p>
    <BoxRow v-for="box in boxes" :key="box.box" :poll="overview.details" :box="box" @changed="$emit('changed')" />
    <BoxRow v-if="isAddingBox || boxes.length === 0" :poll="overview.details" @changed="finishAddingBox" />
    <button v-else type="button" class="quiet" @click="isAddingBox = true">{{ t(SEALS.further) }}</button>
  </section>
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
