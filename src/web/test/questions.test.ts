import { expect, test } from 'vitest';
import { bodyOf, emptyPoll, newChoice, newQuestion } from '../src/desk/items/questions.ts';

test('a choice between property companies is saved as a hire, and a free question is not', () => {
  const questions = [newChoice('property_company', []), newQuestion('property_company', [])];

  expect(bodyOf({ ...emptyPoll(), questions }).items).toMatchObject([
    { meaning: { company_decision: 'hire' } },
    { meaning: { company_decision: 'other' } },
  ]);
});
