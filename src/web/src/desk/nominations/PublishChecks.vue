<script setup lang="ts">
/** Lists the results of the checks that come before publishing the candidates. */
import { CircleCheck, CircleX, Info, TriangleAlert } from 'lucide';
import { computed } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t } from '../../i18n/index.ts';
import type { Bilingual } from '../../i18n/text.ts';
import '../timeline/timeline.css';
import { withShortDays } from '../timeline/dates.ts';
import { describeWarning } from '../timeline/warnings.ts';
import { describeAccepted, describeRemaining, TEXTS } from './list-words.ts';
import { candidatesPath, findCommitteeItem, listAccepted, type Election, type Place } from './nominations.ts';
import { findOpenCall, FORMS_LEFT_OUT, listNotes, listWarnings } from './publish-checks.ts';
import { describeDismissedForms } from './unchecked.ts';

const { election } = defineProps<{ place: Place; election: Election }>();

const accepted = computed<number>(() => listAccepted(election).length);
const seats = computed<number>(() => findCommitteeItem(election.poll)?.seats ?? 0);
const openCall = computed<Bilingual | undefined>(() => findOpenCall(election));
const firstForm = computed<string | undefined>(() => election.uncheckedForms.items[0]?.nomination.id);
</script>

<template>
  <section class="checks">
    <h3>{{ t(TEXTS.checks) }}</h3>
    <ul class="icon-lines">
      <li v-if="openCall" class="is-warn">
        <AppIcon :icon="CircleX" />
        <b>{{ t(withShortDays(openCall)) }}</b>
      </li>
      <li v-if="election.proposal.undecided > 0" class="is-warn">
        <AppIcon :icon="CircleX" />
        <b>{{ t(describeRemaining(election.proposal.undecided)) }}</b>
      </li>
      <li v-else class="passed">
        <AppIcon :icon="CircleCheck" />{{ t(TEXTS.allReviewed) }}
      </li>
      <li v-if="election.proposal.doubts.length > 0" class="is-warn">
        <AppIcon :icon="CircleX" />
        <b>{{ t(TEXTS.doubtsFirst) }}</b>
      </li>
      <li v-if="accepted === 0" class="is-warn">
        <AppIcon :icon="CircleX" />
        <b>{{ t(TEXTS.nobody) }}</b>
      </li>
      <li v-else-if="election.proposal.warnings.length === 0" class="passed">
        <AppIcon :icon="CircleCheck" />{{ t(describeAccepted(accepted, seats)) }}
      </li>

      <li v-for="warning in listWarnings(election)" :key="warning.words.en" class="found">
        <AppIcon :icon="TriangleAlert" />
        <div class="grow">
          <b>{{ t(describeWarning(warning)) }}</b>
          <p v-if="warning.advice">{{ t(warning.advice) }}</p>
        </div>
        <RouterLink v-if="warning.code === FORMS_LEFT_OUT" class="apart" :to="candidatesPath(place, firstForm)">
          {{ t(TEXTS.seeForms) }}
        </RouterLink>
      </li>
      <li v-for="{ words, advice } in listNotes(election)" :key="words.en" class="is-warn">
        <AppIcon :icon="Info" />
        <div>
          <b>{{ t(words) }}</b>
          <p v-if="advice">{{ t(advice) }}</p>
        </div>
      </li>
      <li v-if="election.dismissedForms.count" class="soft">
        <AppIcon :icon="Info" />{{ t(describeDismissedForms(election.dismissedForms.count)) }}
      </li>
    </ul>
  </section>
</template>
