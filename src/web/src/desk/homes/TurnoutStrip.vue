<script setup lang="ts">
/** Shows how far turnout is from the quorum while voting is open. The lighter segments are the ballot boxes. */
import { computed } from 'vue';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import { t } from '../../i18n/index.ts';
import { twoThirds } from '../../public/turnout/quorum.ts';
import { deadline } from '../calendar.ts';
import { closeOf } from '../timeline/dates.ts';
import type { Progress } from '../timeline/progress.ts';
import { listStaffSides } from '../voting/estimate.ts';
import { describeBoxes } from '../voting/words.ts';
import { STRIP } from './words.ts';

const { progress } = defineProps<{ progress: Progress }>();

const voting = computed(() => progress.timeline.voting);
const closes = computed(() => closeOf(progress.poll));
const sides = computed(() => (voting.value ? listStaffSides(voting.value) : []));
const weakerSide = computed(() => sides.value.find(({ isEnough }) => !isEnough) ?? sides.value[0]);
</script>

<template>
  <section v-if="voting && weakerSide" class="card turnout-strip">
    <div class="grow">
      <h2>{{ t(STRIP.tookPart(voting.took_part.people, weakerSide.gap)) }}</h2>
      <p class="soft small">
        <template v-if="voting.estimate">{{ t(describeBoxes(voting.estimate)) }}</template>
        <template v-if="closes">{{ t(STRIP.endsAt(deadline(closes))) }}</template>
      </p>
    </div>
    <div class="shares small">
      <template v-for="side in sides" :key="side.name.en">
        <span class="soft">{{ t(side.name) }}</span>
        <ShareMeter :part="side.recorded" :most="side.part" :whole="side.whole" :needed="twoThirds(side.whole)" />
        <b>{{ side.share }}</b>
        <span>{{ t(side.gap) }}</span>
      </template>
    </div>
  </section>
</template>
