/** The steps of the nomination form. The server checks everything else. */
import { isUnderAge } from '../../base/age-band.ts';
import { serviceNow } from '../../base/service.ts';
import type { Step } from '../steps/steps.ts';
import { STEP_TEXTS } from '../steps/words.ts';
import { statements, type Answers } from './answers.ts';
import { readBirth } from './birth.ts';
import { TEXTS } from './form-words.ts';

export type StepName = 'sender' | 'statements' | 'basics' | 'profile' | 'portrait' | 'preview' | 'check';

const EARLIEST_YEAR = 1900;

export function listSteps(answers: Answers): [Step<StepName>, ...Step<StepName>[]] {
  return [
    {
      name: 'statements',
      fields: ['statements'],
      validate: () =>
        Object.fromEntries(
          statements.map((name) => [`statements/${name}`, !answers.statements[name] && TEXTS.yesOrNo]),
        ),
    },
    {
      name: 'basics',
      fields: ['sex', 'birth', 'political_status', 'education'],
      validate() {
        const { year, month } = readBirth(answers.year, answers.month);
        return {
          sex: !answers.sex && STEP_TEXTS.choose,
          birth: isUnderAge({ year, month }, serviceNow()) && STEP_TEXTS.underAge,
          'birth/year': year < EARLIEST_YEAR && TEXTS.yearWrong,
          'birth/month': (month < 1 || month > 12) && TEXTS.monthWrong,
        };
      },
    },
    {
      name: 'profile',
      fields: ['occupation', 'resume', 'plans'],
      validate: () => ({ resume: !answers.resume.trim() && TEXTS.resumeMissing }),
    },
    { name: 'portrait', fields: [] },
    {
      name: 'preview',
      fields: ['publishable'],
      validate: () => ({ publishable: !answers.publishable && TEXTS.consentMissing }),
    },
    { name: 'check', fields: ['pledged'], validate: () => ({ pledged: !answers.pledged && TEXTS.pledgeMissing }) },
  ];
}
