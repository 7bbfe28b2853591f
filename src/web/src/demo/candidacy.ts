/** The tour's part before the vote. It opens the real screens, with sample answers in their forms. */
import { suggestDraft } from '../base/draft.ts';
import { saveIdentity, toAddress } from '../base/identity/identity.ts';
import { t } from '../i18n/index.ts';
import type { Answers } from '../public/nominations/answers.ts';
import { forgetSms } from './sms.ts';
import { describePaperwork, lead, runJob, tour, type Candidacy } from './tour.ts';
import { TEXTS } from './words.ts';

/** A flat that is missing from the roll (`src/cli/demo/neighbour.rs`). */
const FLAT = { building: '1', stair: '1', room: '501' };

function prepareRegistration({ community }: Candidacy): string {
  const page = `/e/${community}`;
  suggestDraft(page, 'claim', { unit: FLAT, phone: '19900010501', basis: 'certificate' });

  return `${page}#/register`;
}

async function prepareNomination({ community, poll, owner }: Candidacy): Promise<string> {
  const page = `/p/${poll}`;
  const answers: Partial<Answers> = {
    sex: 'female',
    year: '1980',
    month: '6',
    resume: t(TEXTS.sampleResume),
    plans: t(TEXTS.samplePlans),
    statements: {
      serves_property_company: 'no',
      owes_property_fee: 'no',
      owes_maintenance_fund: 'no',
      illegal_building: 'no',
      dishonest_or_convicted: 'no',
    },
  };

  if (owner) {
    saveIdentity(community, { unit: toAddress(owner.unit), name: owner.name });
    suggestDraft(page, `nomination.${owner.name}`, answers);
    suggestDraft(page, 'nomination.wish', { toAct: true });
  }
  await forgetSms();

  return `${page}#/nominate`;
}

/** Returns the address of the next step's screen. */
function prepareStep(candidacy: Candidacy): Promise<string> | string {
  switch (candidacy.step) {
    case 'register':
    case 'approve':
      return prepareRegistration(candidacy);
    case 'nominate':
      return prepareNomination(candidacy);
    case 'review':
    case 'publish':
    case 'done':
      return `/p/${candidacy.poll}#/candidates`;
  }
}

/** Lets the simulated staff do their share of the work, and opens the visitor's next screen. */
export const continueCandidacy = (): Promise<void> =>
  lead(describePaperwork(), async () => {
    if (!(await runJob('candidacy'))) return undefined;

    const candidacy = tour.progress?.candidacy;
    return candidacy ? prepareStep(candidacy) : '/';
  });
