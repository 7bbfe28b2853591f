/** Turns an owner's data into the rows of 小区的投票, 等我办的 and 我办过的. */
import { said } from '../../audit/said.ts';
import { toThing as toClaimThing } from '../../public/claims/thing.ts';
import { STANDINGS } from '../../public/nominations/words.ts';
import { linkTo } from '../../public/place.ts';
import type { Estate } from '../estate.ts';
import { describeOwnIssue, describeOwnObjection } from '../issues/own-things.ts';
import { OWN } from '../issues/words.ts';
import { PURPOSES } from '../lists/headline.ts';
import { describeResponse, joinSaid, type HomeList } from '../votes/list-things.ts';
import { toPollThings } from '../votes/states.ts';
import { toThing as toRequestThing } from '../ways/thing.ts';
import type { Home } from './home.ts';
import type { Thing } from './thing.ts';
import { CALLS, T } from './words.ts';

type Nomination = Home['nominations'][number];

const TONES: Readonly<Partial<Record<Nomination['standing'], 'warn' | 'good'>>> = {
  awaits_consent: 'warn',
  in_review: 'warn',
  accepted: 'good',
};
const awaitsConsent = ({ standing }: Nomination): boolean => standing === 'awaits_consent';

function toNominationThing(nomination: Nomination): Thing {
  const words = STANDINGS[nomination.standing];
  return {
    title: awaitsConsent(nomination) ? T.recommended : T.nomination,
    at: nomination.created_at,
    tag: words && { words, tone: TONES[nomination.standing] ?? '' },
    lines: [said(nomination.poll_title, nomination.poll_title)],
    href: `/p/${nomination.poll}#/nominate`,
  };
}

/** Anybody can register with an owner's name and number. Staff check who it was before they confirm it. */
function describeClaim(claim: Home['claims'][number]): Thing {
  const thing = toClaimThing(claim);
  if (claim.signed_in || claim.state === 'confirmed') return thing;

  return { ...thing, lines: [...thing.lines, OWN.unconfirmed] };
}

function toCall({ id, title, purpose, takes_lines: takesLines, response }: HomeList): Thing[] {
  if (purpose === 'petition' || !takesLines || (response && (!response.withdrawn || response.left_out))) return [];
  return [
    {
      title: said(title, title),
      lines: [CALLS[purpose].line],
      action: CALLS[purpose].action,
      href: linkTo('lists', id),
    },
  ];
}

function toResponseThing(list: HomeList): Thing[] {
  const { id, title, purpose, response } = list;
  if (purpose === 'petition' || !response) return [];
  const remarks = [...(response.entered ? [T.enteredByStaff] : []), ...(response.left_out ? [T.leftOut] : [])];
  return [
    {
      title: said(title, title),
      at: response.at,
      lines: [joinSaid(PURPOSES[purpose], describeResponse(list, response)), ...remarks],
      action: response.has_receipt ? T.receipt : undefined,
      href: `${linkTo('lists', id)}/own`,
    },
  ];
}

/** Without the open polls, which have their own buttons. */
export const listComingPolls = (home: Home, estate: Estate): Thing[] =>
  toPollThings(estate.polls.filter(({ id, state }) => state !== 'open' && home.polls.includes(id)));

/** No poll is among them: the page does not know whether the owner has voted. */
export const listWaiting = (home: Home): Thing[] => [
  ...home.nominations.filter(awaitsConsent).map(toNominationThing),
  ...home.lists.flatMap(toCall),
];

export function listDone(home: Home): Thing[] {
  const things = [
    ...home.requests.map((request) => toRequestThing(request)),
    ...home.issues.map((issue) => describeOwnIssue(issue)),
    ...home.objections.map((objection) => describeOwnObjection(objection)),
    ...home.nominations.filter((nomination) => !awaitsConsent(nomination)).map(toNominationThing),
    ...home.claims.map(describeClaim),
    ...home.lists.flatMap(toResponseThing),
  ];
  const rank = ({ tag }: Thing): number => (tag?.tone === 'warn' ? 0 : 1);
  return things.sort(
    (first, second) => rank(first) - rank(second) || Date.parse(second.at ?? '') - Date.parse(first.at ?? ''),
  );
}
