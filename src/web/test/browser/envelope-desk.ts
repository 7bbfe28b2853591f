/** Prepares a poll whose envelopes are ready to be scanned. */
import type { Page } from '@playwright/test';
import { room } from '../../src/base/figures.ts';
import type { Schema } from '../../src/base/query.ts';
import { expect, onTestFinished } from './fixtures.ts';
import { announceInEstate } from './paper-estate.ts';
import type { Person, Program } from './program.ts';
import { HELPER } from './stage.ts';
import { appointTellers } from './tellers.ts';
import { Voting } from './voting.ts';

export interface Envelope {
  readonly serial: string;
  readonly flat: string;
}

export interface EnvelopeDesk {
  readonly giver: Person;
  readonly scanner: Person;
  readonly screen: string;
  /** Returns an envelope that has not been used yet. */
  readonly take: () => Envelope;
  /** Returns the serials that the service has in this state. */
  readonly list: (state: 'valid' | 'void') => Promise<string[]>;
}

/** Ends voting, and confirms each box with its number of envelopes. */
export async function prepareBoxes(program: Program, boxes: Record<string, number>): Promise<EnvelopeDesk> {
  const { stage } = await announceInEstate(program, 50);
  await stage.says({ ...HELPER, boxes: Object.keys(boxes) });
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await voting.open();

  const [giver, scanner] = await appointTellers(stage);
  await giver.ok('POST', `${stage.path}/papers`, { body: { count: 50 } });
  const { papers } = await giver.ok<Schema<'PapersIssued'>>('POST', `${stage.path}/papers/issue`, {
    body: { building: '4', handed: true },
  });

  await voting.end();
  const { meeting } = await program.ok<Schema<'Poll'>>('GET', `/api/v1/public/polls/${stage.poll}`);
  for (const teller of [giver, scanner]) {
    await teller.signIn();
    for (const [box, envelopes] of Object.entries(boxes)) {
      const body = { box, envelopes, sealed_at: meeting?.closes ?? '' };
      await teller.ok('POST', `${stage.path}/papers/boxes/seals`, { body });
    }
  }

  return {
    giver,
    scanner,
    screen: `/c/${stage.community}/p/${stage.poll}/envelopes`,
    take() {
      const paper = papers.shift();
      if (!paper) throw new Error('No envelope is left');
      return { serial: paper.serial, flat: room(paper.address).zh };
    },
    async list(state) {
      const path = `${stage.path}/papers/list?state=${state}`;
      const { items } = await scanner.ok<{ items: { serial: string }[] }>('GET', path);
      return items.map(({ serial }) => serial);
    },
  };
}

export async function expectVerdict(page: Page, word: string, { serial, flat }: Envelope): Promise<void> {
  await expect(page.locator('.verdict').first()).toHaveText(new RegExp(`^${word}\\s*${flat}\\s*${serial}`));
}
