/** Summarises a request as one row, for My Home and the lookup by phone number. */
import { day, dayNamed, room, short } from '../../base/figures.ts';
import { toAddress } from '../../base/identity/identity.ts';
import type { Schema } from '../../base/query.ts';
import type { CardRow } from '../../community/me/thing.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { linkTo } from '../place.ts';
import { CLAIM_STATES, W as TEXTS } from './words.ts';

const TONES = { open: 'warn', confirmed: 'good', rejected: '', withdrawn: '' } as const;

function describeProgress({ state, due_on, created_at, decided_at }: Schema<'OwnClaim'>): Bilingual {
  const { zh, en } = short(due_on ? dayNamed(due_on) : day(decided_at ?? created_at));
  if (due_on) return bilingual(`${zh}前答复`, `Answer by ${en}`);
  if (state === 'confirmed') return bilingual(`${zh}写进名册`, `On the roll since ${en}`);
  return decided_at ? bilingual(`${zh}办结`, `Closed on ${en}`) : bilingual(`${zh}提交`, `Submitted on ${en}`);
}

export function toCardRow(claim: Schema<'OwnClaim'>): CardRow {
  const flat = room(toAddress(claim.unit));
  return {
    title: claim.is_phone_change ? TEXTS.phoneTitle : bilingual(`登记${flat.zh}`, `Registration of ${flat.en}`),
    at: claim.created_at,
    tag: { words: CLAIM_STATES[claim.state], tone: TONES[claim.state] },
    lines: [describeProgress(claim)],
    reply: claim.answer === undefined ? undefined : bilingual(claim.answer, claim.answer),
    href: linkTo('register', claim.number),
  };
}
