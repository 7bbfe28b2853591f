<script setup lang="ts">
/** Compares a roll that began with registrations with the official totals, which the chair enters here. */
import { describeOfficialTotals } from '../../../base/official-totals.ts';
import AskedPart from '../../../base/parts/AskedPart.vue';
import { useQuery } from '../../../base/query.ts';
import { t } from '../../../i18n/index.ts';
import { linkTo } from '../../link.ts';
import { useCommunity } from '../../parts/place.ts';
import RollTabs from '../RollTabs.vue';
import { loadCompleteness } from './totals.ts';
import TotalsForm from './TotalsForm.vue';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const { isChair, isEditor } = useCommunity();
const completeness = useQuery(() => loadCompleteness(community));
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <RollTabs />
  <AskedPart v-slot="{ value }" :asked="completeness">
    <p v-if="!value.is_required" class="empty">{{ t(TEXTS.unneeded) }}</p>
    <section v-else class="card">
      <h2>{{ t(TEXTS.heading) }}</h2>
      <p>{{ t(TEXTS.why) }}</p>
      <div aria-live="polite">
        <div v-if="value.gap" class="panel warn">
          <p>{{ t(value.gap) }}</p>
          <div class="actions">
            <RouterLink v-if="isEditor" class="button main" :to="linkTo('roll/import', community)">
              {{ t(TEXTS.importFlats) }}
            </RouterLink>
            <RouterLink class="button" :to="linkTo('roll', community)">{{ t(TEXTS.seeRoll) }}</RouterLink>
          </div>
        </div>
        <p v-else-if="value.is_complete" class="panel good">
          {{ t(TEXTS.complete) }}
          <RouterLink :to="linkTo('', community)">{{ t(TEXTS.toToday) }}</RouterLink>
        </p>
      </div>
      <TotalsForm
        v-if="isChair"
        :community="community"
        :official="value.official"
        :parking-counts="value.parking_counts"
        @saved="completeness.again()"
      />
      <p v-else>{{ t(value.official ? describeOfficialTotals(value.official) : TEXTS.notEntered) }}</p>
    </section>
  </AskedPart>
</template>
