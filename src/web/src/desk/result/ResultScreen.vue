<script setup lang="ts">
/** Shows the progress of the count, and then the result with its printouts, record and next step. */
import { Download, LockKeyhole, RefreshCw } from 'lucide';
import { computed, ref } from 'vue';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { listCaveats, listCurrentItems } from '../../public/result/current.ts';
import { tiedElection } from '../../public/result/lot.ts';
import ResultView from '../../public/result/ResultView.vue';
import { tagOf } from '../../public/result/verdict.ts';
import { api } from '../client.ts';
import { maySeeExactFigures, saveFullRecord } from '../exact-figures.ts';
import { saveDownload } from '../file.ts';
import { linkTo } from '../link.ts';
import GroupPostButton from '../parts/GroupPostButton.vue';
import PageActions from '../parts/PageActions.vue';
import SheetButton from '../parts/SheetButton.vue';
import { useRepeat } from '../repeat.ts';
import { mayOpen } from '../screens.ts';
import { writePollPost } from '../timeline/post.ts';
import { isCounted, readProgress } from '../timeline/progress.ts';
import StepButton from '../timeline/StepButton.vue';
import RulingsFrame from '../rulings/RulingsFrame.vue';
import { tell } from '../told.ts';
import { DESK_TEXTS } from '../words.ts';
import { loadWork, usePlace } from '../work.ts';
import CountTrustees from './CountTrustees.vue';
import { readExactResult, readResult } from './result.ts';
import './result.css';
import RoundLink from './RoundLink.vue';
import RunOffPart from './RunOffPart.vue';
import TiePart from './TiePart.vue';
import { TEXTS } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const path = { community, poll };
const { community: communityWork, roles } = usePlace();
const resultQuery = useQuery(async () => {
  const progress = await readProgress(community, poll);
  const { state } = progress.timeline;
  const count =
    state === 'closed' ? await api.GET('/api/v1/public/polls/{poll}/count', { params: { path: { poll } } }) : undefined;
  const counted = isCounted(state) ? await readResult(poll) : undefined;
  const wantsExact = counted?.result.edition === 'public' && maySeeExactFigures(communityWork.value);
  return { progress, count, counted, exact: wantsExact ? await readExactResult(community, poll) : undefined };
});

const tiedItem = computed(() => resultQuery.value?.counted && tiedElection(resultQuery.value.counted.result));

const resultLines = computed(() => {
  const counted = resultQuery.value?.counted;
  if (!counted) return undefined;

  const lines = listCurrentItems(counted.result, counted.lot).map(({ item, outcome, elected }) => {
    const names = elected.length > 0 ? `（${elected.join('、')}）` : '';
    return `${item.title}：${tagOf(outcome).word.zh}${names}`;
  });
  return [...lines, ...listCaveats(counted.result).map(({ zh }) => zh)];
});

const mayPublish = computed(() => {
  const next = resultQuery.value?.progress.timeline.next;
  return (
    roles.value.includes('chair') &&
    next?.action === 'publish_result' &&
    next.blockers.every((blocker) => blocker.can_be_set_aside)
  );
});
const refresh = (): Promise<unknown> => Promise.all([resultQuery.again(), loadWork()]);
const isComputing = computed<boolean>(() => ['adding', 'opening'].includes(resultQuery.value?.count?.stage ?? ''));
useRepeat(() => isComputing.value, refresh);

// Once a record is no longer public it needs the session, which a plain link does not send.
const hasEnded = (state: string): boolean => state === 'final' || state === 'filed';
const recordPath = `/api/v1/public/polls/${poll}/record`;
const { sending, problem, send } = useForm();
const saveRecord = (): Promise<void> =>
  send(async () => {
    await saveDownload(recordPath, 'record.zip');
    tell(TEXTS.recordIs);
  });
const hasFullRecord = ref(false);
const downloadFullRecord = (): Promise<void> =>
  send(async () => {
    await saveFullRecord(community, poll);
    hasFullRecord.value = true;
    tell(TEXTS.fullRecordIs);
  });
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.result) }}</h1>
  <RulingsFrame v-bind="path" :state="resultQuery.value?.progress.timeline.state" @changed="refresh">
    <!-- The operator comes here to confirm an order, but may read only the public result. -->
    <p v-if="resultQuery.problem?.status === 403">
      <a class="button" :href="`/p/${poll}#/result`">{{ t(TEXTS.publicResult) }}</a>
    </p>
    <AskedPart v-else v-slot="{ value: { progress, count, counted, exact } }" :asked="resultQuery">
      <template v-if="counted">
        <PageActions>
          <SheetButton
            v-if="exact || counted.result.edition === 'full'"
            v-bind="path"
            sheet="summary"
            :name="t(TEXTS.sheet)"
          />
          <SheetButton
            v-if="progress.timeline.state !== 'counted'"
            v-bind="path"
            sheet="poster"
            :name="t(TEXTS.poster)"
          />
          <GroupPostButton :post="writePollPost(progress, { results: resultLines })" />
          <a
            v-if="!hasEnded(progress.timeline.state)"
            class="button"
            :href="recordPath"
            download="record.zip"
            @click="tell(TEXTS.recordIs)"
          >
            <AppIcon :icon="Download" />{{ t(TEXTS.record) }}
          </a>
          <button v-else type="button" class="button" :disabled="sending" @click="saveRecord">
            <AppIcon :icon="Download" />{{ t(TEXTS.record) }}
          </button>
          <StepButton v-if="mayPublish" :progress="progress" main @done="refresh" />
          <RouterLink v-else-if="progress.timeline.next" class="button" :to="linkTo('', community, poll)">
            {{ t(TEXTS.next) }}
          </RouterLink>
        </PageActions>
        <FormProblem :problem="problem" />
        <ResultView
          :key="counted.result.certificate_digest"
          :result="exact?.result ?? counted.result"
          :exact-certificate="exact?.certificate"
          :poll="progress.poll"
          :lot="counted.lot"
        >
          <template #urgent>
            <p v-if="exact" class="not-for-posting small">
              <span class="tag">
                <AppIcon :icon="LockKeyhole" />{{ t(TEXTS.notForPosting) }}
              </span>
              <span class="grow soft">{{ t(TEXTS.exactOnlyHere) }}</span>
              <button type="button" class="quiet" :disabled="sending" @click="downloadFullRecord">
                {{ t(TEXTS.fullRecord) }}
              </button>
            </p>
            <p v-if="hasFullRecord">
              <a class="button" href="/verify" target="_blank" rel="noopener">{{ t(TEXTS.verifyFullRecord) }}</a>
            </p>
            <RoundLink :poll="progress.poll" />
            <p v-if="counted.result.annulled.length > 0 && progress.timeline.can_repeat && roles.includes('chair')">
              <RouterLink class="button main" :to="linkTo('', community, poll)">{{ t(TEXTS.toRepeat) }}</RouterLink>
            </p>
            <RunOffPart v-if="!counted.result.awaiting" :poll="progress.poll" :result="counted.result" />
            <TiePart
              v-if="tiedItem && !counted.result.awaiting"
              v-bind="path"
              :item="tiedItem"
              :lot="counted.lot"
              :published="progress.timeline.state !== 'counted'"
              @changed="refresh"
            />
          </template>
        </ResultView>
      </template>
      <p v-else-if="count?.stage === 'paper'" class="empty">
        {{ t(TEXTS.papers) }}
        <RouterLink v-if="mayOpen('count', roles)" :to="linkTo('count', community, poll)">
          {{ t(TEXTS.toCount) }}
        </RouterLink>
      </p>
      <section v-else-if="count" class="card">
        <PageActions>
          <button type="button" class="button" @click="refresh">
            <AppIcon :icon="RefreshCw" />{{ t(DESK_TEXTS.refresh) }}
          </button>
        </PageActions>
        <p v-if="isComputing">{{ t(TEXTS.computing) }}</p>
        <template v-else>
          <h2>{{ t(TEXTS.trustees) }}</h2>
          <CountTrustees :community="community" :count="count" @changed="refresh" />
        </template>
      </section>
      <p v-else class="empty">{{ t(TEXTS.when) }}</p>
    </AskedPart>
  </RulingsFrame>
</template>
