/** Opens the real screen for the visitor's next step, with sample answers in its form. */
import { fetchJson } from '../../base/api.ts';
import { fetchDemo } from '../../base/demo.ts';
import { saveIdentity } from '../../base/identity/identity.ts';
import { listRegistrations } from '../../base/identity/registrations.ts';
import { useSession } from '../../base/identity/session.ts';
import { act } from '../../demo/action.ts';
import { forgetSms, loadSms } from '../../demo/sms.ts';
import { bilingual, t } from '../../i18n/index.ts';
import type { Answers } from '../../public/nominations/answers.ts';
import { suggestNomination } from '../../public/nominations/draft.ts';
import { enterConsole } from '../actions.ts';
import portrait from '../pictures/portrait.svg?inline';
import { order, waitUntilIdle, type Election, type Order, type Report } from '../report.ts';
import { MEANINGS } from '../steps.ts';

/** The server makes an owner wait a minute between two codes. */
const CODE_WAIT_SECONDS = 61;
const SMS_ATTEMPTS = 50;
const SMS_INTERVAL_MS = 100;

const TEXTS = {
  opening: bilingual('正在打开……', 'Opening…'),
  preparing: bilingual('正在导入名册，筹备选举……', 'Importing the roll and preparing the election…'),
  occupation: bilingual('小学教师', 'Primary school teacher'),
  resume: bilingual('在小区住了八年，常参加志愿活动。', 'I have lived here for eight years and often volunteer.'),
  plans: bilingual('修好屋顶，每季度公布账目。', 'Fix the roof, and publish the accounts every quarter.'),
};

/** Turns one of our drawings into a photo that the forms accept. */
async function drawPhoto(url: string): Promise<Blob | undefined> {
  const image = new Image();
  image.src = url;
  await image.decode();

  const canvas = Object.assign(document.createElement('canvas'), { width: image.width, height: image.height });
  canvas.getContext('2d')?.drawImage(image, 0, 0);
  return new Promise((resolve) => canvas.toBlob((blob) => resolve(blob ?? undefined)));
}

/** Takes the form's first step for the visitor, so that it opens with the sample photo. */
async function prepareRegistration({ community, visitor }: Election): Promise<string> {
  if ((await listRegistrations(community)).length === 0)
    await fetchJson(`communities/${community}/claims`, { body: { ...visitor, way: 'photo' }, withCookies: true });

  return `/e/${community}#/register`;
}

/** Enters the SMS code for the visitor, because a photo alone does not sign her in. */
async function signIn({ community, visitor }: Election): Promise<void> {
  const session = useSession(community);
  const owner = await session.findOwner();
  if (owner?.hasCode && owner.name === visitor.name) return;

  await forgetSms();
  const { challenge } = await fetchJson(`communities/${community}/owner/code`, { body: visitor });

  for (let attempt = 0; attempt < SMS_ATTEMPTS; attempt += 1) {
    const sms = await loadSms();
    if (sms) {
      await session.signIn({ ...visitor, challenge, code: sms.code }, false, () => ({}));
      // Another tab needs a code of its own, and would be refused one.
      await fetchDemo('test-clock', { seconds: CODE_WAIT_SECONDS });
      return forgetSms();
    }
    await new Promise((resolve) => setTimeout(resolve, SMS_INTERVAL_MS));
  }
}

async function prepareNomination(election: Election, isSample: boolean): Promise<string> {
  const page = `/p/${election.poll}`;
  const answers: Partial<Answers> = {
    sex: 'female',
    year: '1980',
    month: '6',
    occupation: isSample ? t(TEXTS.occupation) : '',
    resume: t(TEXTS.resume),
    plans: t(TEXTS.plans),
    statements: {
      serves_property_company: 'no',
      owes_property_fee: 'no',
      owes_maintenance_fund: 'no',
      illegal_building: 'no',
      dishonest_or_convicted: 'no',
    },
  };

  saveIdentity(election.community, election.visitor);
  // If this fails, the form asks for a code itself, and the bar shows it.
  await signIn(election).catch(() => undefined);
  await suggestNomination(page, election.visitor.name, answers, isSample ? await drawPhoto(portrait) : undefined);

  return `${page}#/nominate`;
}

/** Returns the address of the step's screen, or `undefined` if the front page shows the step. */
async function prepareScreen({ position, election, is_private: isPrivate }: Report): Promise<string | undefined> {
  if (!election) return undefined;

  if (position === 'register') return prepareRegistration(election);
  if (position === 'approve') return enterConsole('reviewer', `c/${election.community}/claims`);
  if (position === 'nominate') return prepareNomination(election, !isPrivate);
  if (position === 'review') return enterConsole('chair', `c/${election.community}/p/${election.poll}/candidates`);
  return position === 'verify' ? `/verify?poll=${election.poll}` : undefined;
}

/** Has the simulated people do their share of the work, and opens the next screen. */
export function goOn(replacesPage = false): Promise<void> {
  async function work(): Promise<string | undefined> {
    const before = await waitUntilIdle();
    // The slip is printed again, in case it was replaced in the staff console.
    if (!MEANINGS[before.position].work && before.position !== 'vote') return prepareScreen(before);

    const after = await order({ order: 'advance' });
    if (after.failure) return undefined;

    const screen = await prepareScreen(after);
    // The drawn order is shown in the dialog where the draw was announced.
    return before.position === 'drawing' && after.position === 'review' ? `${screen ?? ''}/publish` : screen;
  }

  return act(TEXTS.opening, work, replacesPage);
}

export const begin = (roll: Order): Promise<void> => act(TEXTS.preparing, async () => prepareScreen(await order(roll)));
