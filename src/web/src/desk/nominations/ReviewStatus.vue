<script setup lang="ts">
/** Shows the reviews of a nomination that does not wait for the user, and what it waits for instead. */
import { computed } from 'vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import { REASONS } from '../../public/nominations/words.ts';
import { moment } from '../calendar.ts';
import { linkTo } from '../link.ts';
import KeyHint from '../parts/KeyHint.vue';
import { COLON, labelled, listed } from '../words.ts';
import { candidatesPath, type OpenNomination } from './nominations.ts';
import type { ReviewState } from './review-state.ts';
import { formatNominationStatus, TEXTS } from './words.ts';

type Status = Exclude<ReviewState, 'mine' | 'id_check'>;

const { state, details } = defineProps<OpenNomination & { state: Status; next: string | undefined }>();

const SUMMARIES: Readonly<Record<Exclude<Status, 'decided'>, Bilingual>> = {
  awaits_consent: TEXTS.reviewAfterConsent,
  blocked: TEXTS.blocked,
  too_early: TEXTS.reviewLater,
  read_only: TEXTS.undecided,
  given: TEXTS.waits,
  split: TEXTS.split,
  barred: TEXTS.barred,
};

const summary = computed<Bilingual>(() =>
  state === 'decided' ? labelled(TEXTS.conclusion, formatNominationStatus(details.nomination)) : SUMMARIES[state],
);
const listReasons = (reasons: readonly string[]): Bilingual => listed(reasons.flatMap((one) => REASONS[one] ?? []));
</script>

<template>
  <ul v-if="nominee.reviews.some(({ accepts }) => accepts !== undefined)" class="lines">
    <li v-for="review in nominee.reviews" :key="review.by">
      <span lang="zh-CN">{{ names?.get(review.by) ?? '…' }}</span>{{ t(COLON) }}<strong>{{ t(review.accepts ? TEXTS.accept : TEXTS.reject) }}</strong>
      <small>{{ t(moment(review.at)) }}</small>
      {{ t(listReasons(review.reasons)) }}
      <div v-if="review.note" class="text" lang="zh-CN">{{ review.note }}</div>
    </li>
  </ul>

  <footer>
    <p class="grow"><b>{{ t(summary) }}</b></p>
    <RouterLink v-if="state === 'split'" class="button" :to="linkTo('people', path.community)">
      {{ t(TEXTS.toPeople) }}
    </RouterLink>
    <RouterLink v-if="next" class="button" :to="candidatesPath(path, next)">
      {{ t(TEXTS.next) }}<KeyHint name="J" />
    </RouterLink>
  </footer>
</template>
