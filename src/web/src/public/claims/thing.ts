/** Summarises a request as one row, for My Home and the lookup by phone number. */
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { day, dayNamed, room, short } from '../../base/figures.ts';
import { toAddress } from '../../base/identity/identity.ts';
import type { CardRow } from '../../estate/me/thing.ts';
import { linkTo } from '../place.ts';
import { CLAIM_STATES, W } from './words.ts';

const TONES = { open: 'warn', confirmed: 'good', rejected: '', withdrawn: '' } as const;

function describeProgress({ state, due_on, created_at, decided_at }: Schema<'OwnClaim'>): Said {
  const { zh, en } = short(due_on ? dayNamed(due_on) : day(decided_at ?? created_at));
  if (due_on) return said(`${zh}前答复`, `Answer by ${en}`);
  if (state === 'confirmed') return said(`${zh}写进名册`, `On the roll since ${en}`);
  return decided_at ? said(`${zh}办结`, `Closed on ${en}`) : said(`${zh}提交`, `Submitted on ${en}`);
}

export function toCardRow(claim: Schema<'OwnClaim'>): CardRow {
  const flat = room(toAddress(claim.unit));
  return {
    title: claim.is_phone_change ? W.phoneTitle : said(`登记${flat.zh}`, `Registration of ${flat.en}`),
    at: claim.created_at,
    tag: { words: CLAIM_STATES[claim.state], tone: TONES[claim.state] },
    lines: [describeProgress(claim)],
    reply: claim.answer === undefined ? undefined : said(claim.answer, claim.answer),
    href: linkTo('register', claim.number),
  };
}
