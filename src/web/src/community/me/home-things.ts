/** Converts an owner's data to rows for the votes, to-do and activity sections of My Home. */
import { PURPOSES } from '../../base/purposes.ts';
import { bilingual } from '../../i18n/text.ts';
import { toCardRow as toClaimRow } from '../../public/claims/thing.ts';
import { STANDINGS } from '../../public/nominations/words.ts';
import { linkTo } from '../../public/place.ts';
import type { Community } from '../community.ts';
import { describeOwnIssue, describeOwnObjection } from '../issues/own-things.ts';
import { OWN } from '../issues/words.ts';
import { describeResponse, joinPhrases, type HomeList } from '../votes/list-things.ts';
import { toPollRows } from '../votes/states.ts';
import { toCardRow as toRequestRow } from '../ways/thing.ts';
import type { Home } from './home.ts';
import type { CardRow } from './thing.ts';
import { CALLS, TEXTS } from './words.ts';

type Nomination = Home['nominations'][number];

const TONES: Readonly<Partial<Record<Nomination['standing'], 'warn' | 'good'>>> = {
  awaits_consent: 'warn',
  in_review: 'warn',
  accepted: 'good',
};
const awaitsConsent = ({ standing }: Nomination): boolean => standing === 'awaits_consent';

function toNominationRow(nomination: Nomination): CardRow {
  const words = STANDINGS[nomination.standing];
  return {
    title: awaitsConsent(nomination) ? TEXTS.recommended : TEXTS.nomination,
    at: nomination.created_at,
    tag: words && { words, tone: TONES[nomination.standing] ?? '' },
    lines: [bilingual(nomination.poll_title, nomination.poll_title)],
    href: `/p/${nomination.poll}#/nominate`,
  };
}

/** Anybody can register with an owner's name and number. Staff check who it was before they confirm it. */
function describeClaim(claim: Home['claims'][number]): CardRow {
  const thing = toClaimRow(claim);
  if (claim.signed_in || claim.state === 'confirmed') return thing;

  return { ...thing, lines: [...thing.lines, OWN.unconfirmed] };
}

function toResponsePrompt({ id, title, purpose, takes_lines: takesLines, response }: HomeList): CardRow[] {
  if (purpose === 'petition' || !takesLines || (response && (!response.withdrawn || response.left_out))) return [];

  return [
    {
      title: bilingual(title, title),
      lines: [CALLS[purpose].line],
      action: CALLS[purpose].action,
      href: linkTo('lists', id),
    },
  ];
}

function toResponseRow(list: HomeList): CardRow[] {
  const { id, title, purpose, response } = list;
  if (purpose === 'petition' || !response) return [];

  const remarks = [...(response.entered ? [TEXTS.enteredByStaff] : []), ...(response.left_out ? [TEXTS.leftOut] : [])];
  return [
    {
      title: bilingual(title, title),
      at: response.at,
      lines: [joinPhrases(PURPOSES[purpose], describeResponse(list, response)), ...remarks],
      action: response.has_receipt ? TEXTS.receipt : undefined,
      href: `${linkTo('lists', id)}/own`,
    },
  ];
}

/** Lists the owner's current polls, except open ones, which have their own buttons. */
export const listComingPolls = (home: Home, community: Community): CardRow[] =>
  toPollRows(community.polls.filter(({ id, state }) => state !== 'open' && home.polls.includes(id)));

/** Lists the owner's tasks. Polls are excluded, because the page does not know whether the owner has voted. */
export const listWaiting = (home: Home): CardRow[] => [
  ...home.nominations.filter(awaitsConsent).map(toNominationRow),
  ...home.lists.flatMap(toResponsePrompt),
];

export function listDone(home: Home): CardRow[] {
  const things = [
    ...home.requests.map((request) => toRequestRow(request)),
    ...home.issues.map((issue) => describeOwnIssue(issue)),
    ...home.objections.map((objection) => describeOwnObjection(objection)),
    ...home.nominations.filter((nomination) => !awaitsConsent(nomination)).map(toNominationRow),
    ...home.claims.map(describeClaim),
    ...home.lists.flatMap(toResponseRow),
  ];

  const rank = ({ tag }: CardRow): number => (tag?.tone === 'warn' ? 0 : 1);
  return things.sort(
    (first, second) => rank(first) - rank(second) || Date.parse(second.at ?? '') - Date.parse(first.at ?? ''),
  );
}
