<script setup lang="ts">
/** Lists a poll's notices (公告与张贴): those to write or post now, those already written, and the optional ones. */
import { Megaphone } from 'lucide';
import { computed } from 'vue';
import { useRouter } from 'vue-router';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { serviceNow } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { isReplaced, loadCurrentDigests } from '../../public/notices/replaced.ts';
import { nameKind } from '../../public/notices/words.ts';
import { useAction } from '../action.ts';
import { dayNamed, moment } from '../calendar.ts';
import { linkTo } from '../link.ts';
import NewsList from '../news/NewsList.vue';
import ListTable from '../parts/ListTable.vue';
import { readProgress } from '../timeline/progress.ts';
import { isUnposted } from '../timeline/warnings.ts';
import { usePlace } from '../work.ts';
import { draftNotice } from './begin.ts';
import DetourPanel from './DetourPanel.vue';
import { findMeetingNoticeDeadline } from './due.ts';
import { KINDS, getNoticeTiming, type Kind } from './kinds.ts';
import './notices.css';
import { explainReplaced, findCandidateListProblem } from './outdated.ts';
import { listNotices, readNotices } from './requests.ts';
import { describePostingDeadline, missingParts, missingPlaces, postedAt, TEXTS } from './words.ts';

type Notice = Schema<'Notice'>;

const { community, poll } = defineProps<{ community: string; poll: string }>();
const path = { community, poll };
const { isInGroup: canEdit } = usePlace();
const router = useRouter();

const screenQuery = useQuery(async () => {
  const [{ poll: pollDetails, timeline }, summaries] = await Promise.all([
    readProgress(community, poll),
    listNotices(path),
  ]);
  return {
    pollDetails,
    notices: await readNotices(path, summaries),
    digests: await loadCurrentDigests(pollDetails),
    warnings: timeline.warnings,
    due: findMeetingNoticeDeadline(pollDetails, timeline),
    detour: findCandidateListProblem(timeline),
  };
});

/** A row of the list, for either an existing notice or one that could be written. */
interface NoticeRow {
  readonly kind: Kind | undefined;
  readonly name: Bilingual;
  readonly notice?: Notice;
  readonly time: ReturnType<typeof getNoticeTiming>;
}

const rows = computed((): readonly NoticeRow[] => {
  if (!screenQuery.value) return [];
  const { pollDetails, notices, digests } = screenQuery.value;
  const hasElection = pollDetails.items.some((item) => item.type === 'committee');
  const adoptsRules = pollDetails.items.some(
    (item) => item.type !== 'committee' && ['management_rules', 'rules_of_procedure'].includes(item.subject),
  );

  const standardRows = KINDS.filter((kind) => hasElection || !kind.election).flatMap((kind): NoticeRow[] => {
    const row = { kind, name: nameKind(kind.kind), time: getNoticeTiming(kind, pollDetails.state) };
    const written = notices.filter((notice) => notice.kind === kind.kind);
    // A first assembly may ask for comments on its rules before they are among the questions.
    const isIrrelevant =
      kind.kind === 'call_for_candidates'
        ? pollDetails.revote_of !== undefined
        : pollDetails.convener !== 'preparatory_group' &&
          (kind.kind === 'group_formed' || (kind.kind === 'draft_rules' && !adoptsRules));
    if (written.length === 0)
      return pollDetails.state === 'cancelled' || isIrrelevant || row.time === 'later' ? [] : [row];

    const writtenRows = written.map((notice) => ({ ...row, notice, name: nameKind(notice.kind, notice.delivery) }));
    const needsNew = pollDetails.state !== 'cancelled' && written.every((notice) => isReplaced(notice, digests));
    return needsNew ? [...writtenRows, row] : writtenRows;
  });

  const corrections = notices
    .filter((notice) => notice.kind === 'correction')
    .map((notice): NoticeRow => ({ kind: undefined, name: TEXTS.corrects, notice, time: 'now' }));
  return [...standardRows, ...corrections];
});

const isOnHold = (kind: string | undefined): boolean =>
  kind === 'candidates' && screenQuery.value?.detour !== undefined;

/** Whether the row needs action because it is a draft, is missing a photo, or is due and not yet written. */
function needsAction({ notice, kind, time }: NoticeRow): boolean {
  if (isOnHold(kind?.kind)) return false;
  if (notice && isReplaced(notice, screenQuery.value?.digests)) return false;

  const isMissed =
    screenQuery.value?.warnings.some((warning) => isUnposted(warning) && warning.notice === kind?.kind) ?? false;
  if (!notice) return isMissed || (canEdit.value && time === 'now' && !kind?.optional);
  if (!notice.digest) return canEdit.value;
  return (notice.hung?.missing.length ?? 0) > 0 && (isMissed || !isOver(notice));
}

/** A notice whose period has ended no longer needs to be posted. */
const isOver = ({ window, kind }: Notice): boolean =>
  kind !== 'meeting' && window !== undefined && Date.parse(`${window.until}T16:00:00Z`) < serviceNow();

const cancelled = computed(() => screenQuery.value?.pollDetails.state === 'cancelled');
const pendingRows = computed(() =>
  cancelled.value
    ? []
    : [true, false].flatMap((isNow) => rows.value.filter((row) => needsAction(row) && (row.time === 'now') === isNow)),
);

/** The kinds of notice that are due now and can be posted together. */
const dueKinds = computed(() => {
  const due = pendingRows.value.filter(({ time, notice }) => time === 'now' && (canEdit.value || notice));
  return [...new Set(due.flatMap(({ kind, notice }) => (kind && !notice?.delivery ? [kind.kind] : [])))];
});
const isRound = computed(() => dueKinds.value.length > 1);

const written = computed(() => rows.value.flatMap(({ notice, ...row }) => (notice ? [{ ...row, notice }] : [])));
/** The notices that can be written now but are not required. */
const optionalRows = computed(() =>
  canEdit.value ? rows.value.filter((row) => !row.notice && !needsAction(row) && !isOnHold(row.kind?.kind)) : [],
);

function describeStatus(notice: Notice): Bilingual {
  if (isReplaced(notice, screenQuery.value?.digests)) return explainReplaced(notice.kind).reason;
  if (notice.kind === 'candidates' && screenQuery.value?.detour) return screenQuery.value.detour.reason;

  if (!notice.digest) return notice.missing.length > 0 ? missingParts(notice.missing.length) : TEXTS.ready;
  const missing = notice.hung?.missing.length ?? 0;
  if (missing > 0) return missingPlaces(missing);

  const late = screenQuery.value?.warnings.find(
    (warning) => warning.code === 'periods_overlap' && warning.notice === notice.kind,
  );
  if (late) return late.words;
  const posted = postedAt(moment(notice.hung?.since ?? ''));
  return bilingual(`✓ ${posted.zh}`, `✓ ${posted.en}`);
}

const linkOf = (notice: Notice): string => linkTo(`notices/${notice.id}`, community, poll);

const [createDraft, { sending, problem }] = useAction(async (kind: Schema<'NoticeKind'>) => {
  const draft = await draftNotice(path, { kind });
  await router.push(linkOf(draft));
});
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <FormProblem :problem="problem" />
  <AskedPart v-slot="{ value: { pollDetails, due, detour } }" :asked="screenQuery">
    <section class="card">
      <h2>{{ t(TEXTS.now) }}</h2>
      <DetourPanel v-if="detour" :community="community" :poll="poll" :detour="detour" />
      <p v-else-if="pendingRows.length === 0">{{ cancelled ? t(TEXTS.cancelled) : `✓ ${t(TEXTS.nothing)}` }}</p>
      <template v-if="isRound">
        <p>{{ t(TEXTS.togetherNote) }}</p>
        <RouterLink class="button main" :to="linkTo(`notices/write/${dueKinds.join(',')}`, community, poll)">
          {{ t(TEXTS.together) }}
        </RouterLink>
      </template>
      <ul class="list">
        <li v-for="(row, index) in pendingRows" :key="row.notice?.id ?? row.kind?.kind">
          <span class="tile warn minor"><AppIcon :icon="Megaphone" /></span>
          <div class="grow">
            <strong>{{ t(row.name) }}</strong>
            <p>{{ row.notice ? t(describeStatus(row.notice)) : row.kind && t(row.kind.why) }}</p>
            <strong v-if="row.kind?.kind === 'meeting' && due" class="is-warn small">
              {{ t(describePostingDeadline(dayNamed(due.day))) }}
            </strong>
          </div>
          <RouterLink
            v-if="row.notice"
            class="button"
            :class="{ main: index === 0 && !isRound }"
            :to="linkOf(row.notice)"
          >
            {{ t(row.notice.digest ? TEXTS.hang : TEXTS.goOn) }}
          </RouterLink>
          <button
            v-else-if="canEdit"
            type="button"
            class="button"
            :class="{ main: index === 0 && !isRound }"
            :disabled="sending"
            @click="createDraft(row.kind!.kind)"
          >
            {{ t(row.time === 'past' ? TEXTS.late : TEXTS.write) }}
          </button>
        </li>
      </ul>
      <p v-if="!canEdit" class="soft">{{ t(TEXTS.onlyStaff) }}</p>
    </section>

    <section v-if="written.length > 0" class="card">
      <h2>{{ t(TEXTS.all) }}</h2>
      <ListTable :headings="[TEXTS.notice, TEXTS.state, null]" :label="TEXTS.all">
        <tr v-for="{ notice, kind, name, time } in written" :key="notice.id">
          <td><RouterLink :to="linkOf(notice)">{{ t(name) }}</RouterLink></td>
          <td>{{ t(describeStatus(notice)) }}</td>
          <td>
            <button
              v-if="canEdit && kind && time !== 'later' && notice.digest && !isOnHold(kind.kind)"
              type="button"
              class="small-button"
              :disabled="sending"
              @click="createDraft(kind.kind)"
            >
              {{ t(TEXTS.another) }}<span class="unseen">
                {{ ' ' }}{{ t(name) }}
              </span>
            </button>
          </td>
        </tr>
      </ListTable>
    </section>

    <NewsList v-if="canEdit" :poll="pollDetails" />

    <FoldPart v-if="optionalRows.length > 0" :title="t(TEXTS.spare)">
      <ul class="list">
        <li v-for="{ kind, name } in optionalRows" :key="kind?.kind">
          <div class="grow">
            <strong>{{ t(name) }}</strong>
            <p v-if="kind">{{ t(kind.whyOptional ?? kind.why) }}</p>
          </div>
          <button v-if="kind" type="button" class="small-button" :disabled="sending" @click="createDraft(kind.kind)">
            {{ t(TEXTS.write) }}<span class="unseen">
              {{ ' ' }}{{ t(name) }}
            </span>
          </button>
        </li>
      </ul>
    </FoldPart>
  </AskedPart>
</template>
