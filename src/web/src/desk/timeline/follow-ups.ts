/**
 * Takes the steps that need no decision, on behalf of the chair who agreed to them with the step before. Each is tried
 * once, in the same browser. If it fails or has a warning, it remains an ordinary task, whose dialog explains why.
 */
import { Refused } from '../../base/api.ts';
import { readFromDevice, saveOnDevice } from '../../base/device-memory.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { api } from '../client.ts';
import { listMakerWarnings, lockSetupIfReady, lockVoters, type Maker } from '../opening/locks.ts';
import type { PollPath } from '../parts/place.ts';
import type { Task } from '../work.ts';
import { readProgress, readTimeline } from './progress.ts';
import { speaksAgainst } from './warnings.ts';

type FollowUp = 'open_nomination' | 'lock_opening';

const REVIEWS_STARTED = bilingual(
  '名册公示期满，同事现在可以审查报名了。',
  'The roll’s display period is over, so your colleagues can now review the nominations.',
);
const SETUP_LOCKED = bilingual('钥匙做好了，已经全部锁定。', 'The keys are ready, and the setup is now locked.');

const toKey = (poll: string): string => `yepiao.desk.follow-up.${poll}`;
const plan = (poll: string, followUp: FollowUp | undefined): void => void saveOnDevice(toKey(poll), followUp);

function leaveAsTask(reason: unknown): false {
  if (reason instanceof Refused) return false;
  throw reason;
}

async function lockAfterAnnouncement(path: PollPath, maker: Maker): Promise<void> {
  if (maker === 'authority' && listMakerWarnings(await readTimeline(path), maker).length > 0) return;

  await lockVoters(path, maker);
  // An authority has yet to send its file, which the chair uploads on the screen that locks the setup.
  if (maker === 'service' && !(await lockSetupIfReady(path))) plan(path.poll, 'lock_opening');
}

/** Takes or plans whatever follows the step that has just succeeded. */
export async function followStep(path: PollPath, action: string, maker: Maker): Promise<void> {
  // Waiving a notice period does not change what is still to come.
  if (action === 'open') return;

  plan(path.poll, action === 'publish_roll' ? 'open_nomination' : undefined);
  if (action === 'announce') await lockAfterAnnouncement(path, maker).catch(leaveAsTask);
}

async function startReviewsIfReady(path: PollPath): Promise<boolean> {
  const { timeline, version } = await readProgress(path.community, path.poll);
  // A rehearsal has no calendar, and would otherwise skip the roll's display altogether.
  if (timeline.plan.length === 0 || timeline.warnings.some((warning) => speaksAgainst(warning, 'open_nomination')))
    return false;

  const params = { path, header: { 'If-Match': version } };
  await api.POST('/api/v1/communities/{community}/polls/{poll}/open-nomination', { params, body: {} });
  return true;
}

export const isPlanned = ({ mine, poll, kind }: Task): boolean =>
  mine && poll !== undefined && readFromDevice(toKey(poll)) === kind;

/** Does a planned task. Returns what to tell the chair, or `undefined` if the task is left to her. */
export async function takeFollowUp(community: string, { poll = '', kind }: Task): Promise<Bilingual | undefined> {
  plan(poll, undefined);

  const [take, message] =
    kind === 'lock_opening' ? [lockSetupIfReady, SETUP_LOCKED] : [startReviewsIfReady, REVIEWS_STARTED];
  return (await take({ community, poll }).catch(leaveAsTask)) ? message : undefined;
}
