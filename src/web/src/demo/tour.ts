/** Tracks the demo tour's progress and provides its shortcuts, using routes that exist only in the demo. */
import { shallowReactive } from 'vue';
import { fetchDemo, signInAs } from '../base/demo.ts';
import { remember, remembered } from '../base/memory.ts';
import { keepDemoBallot, service } from '../base/service.ts';
import type { Role } from '../desk/screen.ts';
import { t, type Bilingual } from '../i18n/index.ts';
import { act, action } from './action.ts';
import { forgetSms } from './sms.ts';
import { TEXTS } from './words.ts';

export interface Slip {
  readonly url: string;
  readonly room: string;
  readonly serial: string;
}

/** The tour's poll is a sample election that is already under way. */
export interface Progress {
  readonly community: string;
  readonly poll: string;
  /**
   * The stage is `closed` from the end of voting until the result is published. A `stopped` poll will have no result.
   */
  readonly stage: 'voting' | 'closed' | 'result' | 'stopped';
  readonly busy: boolean;
  readonly failed: Bilingual | null;
}

export interface Person {
  readonly login: string;
  readonly name: string;
  readonly role: Role;
}

export const tour = shallowReactive<{ progress?: Progress }>({});

/** The login of the committee's director in the neighbouring community. */
export const DIRECTOR = 'zhuren';

const POLL_KEY = 'yepiao.demo.poll';
const POLL_INTERVAL_MS = 500;
/** Some requests fail while the demo restarts, so this many consecutive failures are tolerated. */
const MAX_FAILURES = 60;

const read = async <Body>(path: string, body?: unknown): Promise<Body> =>
  (await (await fetchDemo(`demo/${path}`, body)).json()) as Body;

export const loadPeople = (): Promise<Person[]> => read('people');

export const takeSlip = (): Promise<Slip> => read('slips', {});

export const isSlipUnused = async ({ serial }: Slip): Promise<boolean> =>
  (await read<{ unused: boolean }>(`slips/${serial}`)).unused;

let requestCount = 0;
let newestAnswered = 0;

async function loadProgress(): Promise<Progress> {
  const request = (requestCount += 1);
  const progress = await read<Progress>('tour');
  // A slow response must not take the tour back a step.
  if (request < newestAnswered) return progress;
  newestAnswered = request;

  // Forget a ballot cast in an earlier poll, because it is not in this poll's record.
  if ((remembered(POLL_KEY) ?? progress.poll) !== progress.poll) keepDemoBallot('');
  remember(POLL_KEY, progress.poll);
  tour.progress = progress;
  service.tourPoll = progress.poll;
  return progress;
}

async function waitUntilIdle(): Promise<Progress> {
  for (let failures = 0; ;) {
    try {
      const progress = await loadProgress();
      if (!progress.busy) return progress;
      failures = 0;
    } catch (reason) {
      if ((failures += 1) > MAX_FAILURES) throw reason;
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
  }
}

/** Runs a shortcut once the demo is idle. `findAddress` returns the URL to open, or `undefined` to stay on the page. */
const lead = (
  waiting: Bilingual,
  findAddress: (progress: Progress) => Promise<string | undefined> | string,
): Promise<void> => act(waiting, async () => findAddress(await waitUntilIdle()));

/** Runs a demo job and returns whether it succeeded. */
async function runJob(job: 'close' | 'count' | 'restart'): Promise<boolean> {
  await fetchDemo(`demo/${job}`, {});
  const { failed } = await waitUntilIdle();
  if (failed) action.problem = t(failed);
  return !failed;
}

/** Signs in again on each visit to the staff console, because advancing the clock expires sessions. */
async function openStaffConsole(screen = ''): Promise<string> {
  const chair = (await loadPeople()).find(({ role }) => role === 'chair')?.login;
  await signInAs(chair ?? '');

  return `/desk#/${screen}`;
}

const resultScreen = ({ community, poll }: Progress): string => `c/${community}/p/${poll}/result`;

/** Reloads the tour's progress. If the demo is busy, waits for it and then reloads the page. */
export async function refreshProgress(): Promise<void> {
  const { busy, stage } = await loadProgress();
  if (busy) await lead(TEXTS.preparing, () => (stage === 'stopped' ? '/' : location.href));
}

export const actAsOwner = (): Promise<void> =>
  lead(TEXTS.opening, async ({ stage, poll }) => {
    if (stage !== 'voting') return `/p/${poll}`;
    await forgetSms();
    return (await takeSlip()).url;
  });

export const openSlip = ({ url }: Slip): Promise<void> =>
  lead(TEXTS.opening, async () => {
    await forgetSms();
    return url;
  });

export const openOwnerHome = (): Promise<void> =>
  lead(TEXTS.opening, async (progress) => {
    await (await import('./home.ts')).signInOwner(progress);
    return `/e/${progress.community}#/me`;
  });

export const actAsChair = (): Promise<void> =>
  lead(TEXTS.opening, (progress) => openStaffConsole(progress.stage === 'result' ? resultScreen(progress) : ''));

export const actAsStaff = ({ login, role }: Person): Promise<void> =>
  lead(TEXTS.opening, async () => {
    await signInAs(login);
    return role === 'canvasser' ? '/doors' : '/desk#/';
  });

export const closeVoting = (): Promise<void> =>
  lead(TEXTS.closing, async () => ((await runJob('close')) ? openStaffConsole() : undefined));

export const countVotes = (): Promise<void> =>
  lead(TEXTS.counting, async (progress) =>
    (await runJob('count')) ? openStaffConsole(resultScreen(progress)) : undefined,
  );

/** There is no record before the result, so the demo counts first. */
export const actAsAuditor = (): Promise<void> =>
  lead(tour.progress?.stage === 'result' ? TEXTS.opening : TEXTS.counting, async ({ stage, poll }) =>
    stage === 'result' || (await runJob('count')) ? `/verify?poll=${poll}` : undefined,
  );

export const restart = (): Promise<void> =>
  lead(TEXTS.restarting, async () => ((await runJob('restart')) ? '/' : undefined));
