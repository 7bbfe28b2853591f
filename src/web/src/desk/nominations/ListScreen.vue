<script setup lang="ts">
/** The candidate list (候选人名单), where the chair orders and publishes the accepted candidates. */
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import { buildingOf } from '../../base/candidate.ts';
import { translateFlat } from '../../base/flat-label.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { deadline } from '../calendar.ts';
import { api, read, readVersion } from '../client.ts';
import { linkTo } from '../link.ts';
import { openDueNotices } from '../notices/open-due.ts';
import { loadWork, rolesIn, usePlace } from '../work.ts';
import DoubtList from './DoubtList.vue';
import { TEXTS } from './list-words.ts';
import LotSteps from './LotSteps.vue';
import './nominations.css';
import { nominationsPath } from './nominations.ts';
import { includesAllCandidates, drawnOrder, type ListedCandidate } from './order.ts';
import PublishDialog from './PublishDialog.vue';
import StrokesList from './StrokesList.vue';
import { TEXTS as NOMINATION_TEXTS } from './words.ts';

const props = defineProps<{ community: string; poll: string }>();
const router = useRouter();
const params = { path: { community: props.community, poll: props.poll } };
const rule = ref<'strokes' | 'draw' | ''>('');
const listQuery = useQuery(async () => {
  const [versionedPoll, proposal] = await Promise.all([
    readVersion(api.GET('/api/v1/communities/{community}/polls/{poll}', { params })),
    read(api.GET('/api/v1/communities/{community}/polls/{poll}/candidates', { params })),
  ]);

  // If a draw has been announced, select it by default.
  rule.value ||= proposal.lots.length > 0 ? 'draw' : 'strokes';
  return { ...versionedPoll, proposal };
});

const context = usePlace();
const isChair = computed(() => rolesIn(context.community.value).includes('chair'));
const ruleChoices = computed(() => [
  { value: 'strokes' as const, name: t(TEXTS.strokes) },
  { value: 'draw' as const, name: t(TEXTS.draw) },
]);

const proposal = computed(() => listQuery.value?.proposal);
const candidates = computed(() => proposal.value?.groups.flatMap(({ members }) => members) ?? []);
const state = computed(() => listQuery.value?.value.state ?? '');
const isReviewPeriod = computed(() => state.value === 'nominating' || state.value === 'candidates_published');
const isPublished = computed(
  () => listQuery.value?.value.candidates !== undefined && proposal.value?.differs === false,
);
const publishedCandidates = computed(
  () => listQuery.value?.value.items.flatMap((item) => (item.type === 'committee' ? item.candidates : [])) ?? [],
);
const displayEndsAt = computed(
  () =>
    listQuery.value?.value.periods.find(
      ({ period, lacks_photos: lacksPhotos }) => period === 'candidates' && !lacksPhotos,
    )?.ends,
);

/** The stroke order after the user has manually arranged the names that it cannot separate. */
const manualOrder = ref<readonly ListedCandidate[]>();
const reason = ref('');
const isOrderAmbiguous = computed(() => proposal.value?.groups.some(({ doubt }) => doubt !== undefined) ?? false);
const lot = computed(() => proposal.value?.lots[proposal.value.lots.length - 1]);
const order = computed(() => {
  if (rule.value === 'strokes')
    return manualOrder.value?.length === candidates.value.length ? manualOrder.value : candidates.value;
  return lot.value?.order && includesAllCandidates(lot.value, candidates.value)
    ? drawnOrder(lot.value, candidates.value)
    : [];
});

const isReordered = computed(() => order.value.some(({ number }, index) => number !== candidates.value[index]?.number));
const needsReason = computed(() => rule.value === 'strokes' && (isOrderAmbiguous.value || isReordered.value));

const publication = computed(() => {
  const chosenRule = rule.value === 'draw' ? ('draw' as const) : ('strokes' as const);
  return {
    rule: chosenRule,
    ...(needsReason.value && { order: order.value.map(({ number }) => number), reason: reason.value.trim() }),
  };
});
const reasonMissing = ref(false);

const isPublishDialogOpen = ref(false);
function openPublishDialog(): void {
  reasonMissing.value = needsReason.value && reason.value.trim() === '';
  isPublishDialogOpen.value = !reasonMissing.value;
}

async function onPublished(): Promise<void> {
  isPublishDialogOpen.value = false;
  await Promise.all([listQuery.again(), loadWork(), openDueNotices(router, params.path, 'candidates', TEXTS.done)]);
}
</script>

<template>
  <p class="back"><RouterLink :to="nominationsPath(props)">← {{ t(NOMINATION_TEXTS.back) }}</RouterLink></p>
  <h1>{{ t(TEXTS.heading) }}</h1>
  <AskedPart v-slot="{ value: { version, proposal: currentProposal } }" :asked="listQuery">
    <DoubtList :community="community" :poll="poll" :doubts="currentProposal.doubts" />
    <section v-if="isPublished" class="card">
      <p>
        <strong class="is-good">✓ {{ t(TEXTS.published) }}</strong>
        {{ ' ' }}
        <template v-if="displayEndsAt">{{ t(TEXTS.until) }} {{ t(deadline(displayEndsAt)) }}</template>
      </p>
      <ol class="standing">
        <li v-for="(candidate, index) in publishedCandidates" :key="index" lang="zh-CN">
          <span>{{ candidate.name }}</span> <small>{{ t(translateFlat(buildingOf(candidate))) }}</small>
        </li>
      </ol>
      <p v-if="state === 'candidates_published'">{{ t(TEXTS.hang) }}</p>
      <RouterLink
        v-if="state === 'candidates_published'"
        class="button main"
        :to="linkTo('notices/write/candidates', community, poll)"
      >
        {{ t(TEXTS.toNotices) }}
      </RouterLink>
      <a class="button" :href="`/p/${poll}#/candidates`" target="_blank" rel="noopener">{{ t(TEXTS.publicPage) }}</a>
    </section>
    <p v-else-if="candidates.length === 0" class="empty">{{ t(TEXTS.nobody) }}</p>
    <section v-else class="card">
      <p v-if="currentProposal.differs" class="panel warn">{{ t(TEXTS.differs) }}</p>
      <p v-if="currentProposal.undecided > 0" class="panel warn">{{ t(TEXTS.undecided) }}</p>
      <p>{{ t(TEXTS.why) }}</p>
      <ChoiceField v-model="rule" class="inline" :label="t(TEXTS.rule)" :choices="ruleChoices" />
      <StrokesList
        v-if="rule === 'strokes'"
        v-model:order="manualOrder"
        v-model:reason="reason"
        :groups="currentProposal.groups"
        :needs-reason="needsReason"
        :missing="reasonMissing"
      />
      <LotSteps
        v-else
        :community="community"
        :poll="poll"
        :lots="currentProposal.lots"
        :all="candidates"
        :order="order"
        :decided="currentProposal.undecided === 0"
        :can-draw="isChair && isReviewPeriod"
        @changed="listQuery.again()"
      />
      <p v-if="!isChair">{{ t(TEXTS.chairOnly) }}</p>
      <template
        v-else-if="
          isReviewPeriod && currentProposal.undecided === 0 && currentProposal.doubts.length === 0 && order.length > 0
        "
      >
        <p class="hint">{{ t(TEXTS.lookHint) }}</p>
        <button type="button" class="button main" @click="openPublishDialog">{{ t(TEXTS.check) }}</button>
      </template>
    </section>
    <PublishDialog
      v-if="isPublishDialogOpen"
      :community="community"
      :poll="poll"
      :version="version"
      :order="order"
      :publication="publication"
      :warnings="currentProposal.warnings"
      @close="
        isPublishDialogOpen = false;
        listQuery.again();
      "
      @done="onPublished"
    />
  </AskedPart>
</template>
