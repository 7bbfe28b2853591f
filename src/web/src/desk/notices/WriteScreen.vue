<script setup lang="ts">
/** The target of notice tasks. It finds or drafts a notice of each kind named in the URL, and opens them together. */
import { useRouter } from 'vue-router';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { isReplaced, loadCurrentDigests } from '../../public/notices/replaced.ts';
import { linkTo } from '../link.ts';
import { readPoll } from '../polls.ts';
import { readTimeline } from '../timeline/progress.ts';
import { told } from '../told.ts';
import { usePlace } from '../work.ts';
import { draftNotice } from './begin.ts';
import { listNotices, readNotices } from './requests.ts';
import { TEXTS } from './words.ts';

type NoticeSummary = Pick<Schema<'Notice'>, 'id' | 'digest'>;

const {
  community,
  poll,
  kind: kinds,
} = defineProps<{
  community: string;
  poll: string;
  /** The kinds of notice, separated by commas. */
  kind: string;
}>();
const path = { community, poll };
const { isInGroup } = usePlace();
const router = useRouter();

/** Leaves out drafts and notices that were written for an earlier list of candidates or result. */
async function dropReplaced(kind: string, notices: readonly NoticeSummary[]): Promise<readonly NoticeSummary[]> {
  if (kind !== 'candidates' && kind !== 'result') return notices;

  const digests = await loadCurrentDigests(await readPoll(path));
  return (await readNotices(path, notices)).filter((notice) => !isReplaced(notice, digests));
}

async function findNotice(kind: Schema<'NoticeKind'>): Promise<string | undefined> {
  const [all, { warnings }] = await Promise.all([listNotices(path), readTimeline(path)]);
  const ofKind = all.filter((notice) => notice.kind === kind);
  const written = await dropReplaced(kind, ofKind);

  const draft = written.filter(({ digest }) => !digest).pop();
  const final = written.filter(({ digest }) => digest).pop();
  const hasWarning = (code: string): boolean =>
    warnings.some((warning) => warning.notice === kind && warning.code === code);

  if (final && hasWarning('notice_unposted')) return final.id;
  if (!isInGroup.value) return final?.id;
  // A list that was published again needs a new notice, and so does each new ruling.
  const needsNew = hasWarning('notice_unwritten') || kind === 'correction';
  return (draft ?? (needsNew ? undefined : final) ?? (await draftNotice(path, { kind }))).id;
}

const initialPath = router.currentRoute.value.path;
const redirectQuery = useQuery(async () => {
  const ids: string[] = [];
  for (const kind of new Set(kinds.split(',') as Schema<'NoticeKind'>[])) {
    const id = await findNotice(kind);
    if (id) ids.push(id);
  }

  if (router.currentRoute.value.path !== initialPath) return;

  // Navigating clears the confirmation of the step that led here.
  const confirmation = told.value;
  await router.replace(linkTo(`notices/${ids.join()}`, community, poll));
  told.value = confirmation;
});
</script>

<template>
  <p class="back"><RouterLink :to="linkTo('notices', community, poll)">← {{ t(TEXTS.back) }}</RouterLink></p>
  <AskedPart :asked="redirectQuery" />
</template>
