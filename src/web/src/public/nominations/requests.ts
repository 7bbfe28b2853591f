/** API calls for a nominee's own nomination. `secret` is the nomination's secret or the nominee's owner token. */
import { fetchJson } from '../../base/api.ts';
import { orNone, type Schema } from '../../base/query.ts';
import { toUpload } from '../../base/upload-queue.ts';
import { withSecret, type Kept } from '../parts/kept.ts';
import type { Poll } from '../poll.ts';
import type { Sender } from '../steps/sender.ts';
import { newAnswers, toForm, type Answers } from './answers.ts';

export type Nomination = Schema<'OwnNomination'>;

export const toOwnRoute = (poll: Poll) => `polls/${encodeURIComponent(poll.id)}/nominations/own` as const;

export const loadOwn = (poll: Poll, pass: string): Promise<Nomination | null> =>
  orNone(fetchJson(toOwnRoute(poll), { headers: { 'Yepiao-Secret': pass }, fresh: true }));

export const loadKept = (kept: Kept): Promise<Nomination> =>
  fetchJson(`nominations/${encodeURIComponent(kept.number)}`, { headers: withSecret(kept), fresh: true });

/** Whether the server already has these answers. Sending them again would restart the review. */
export function hasAnswers({ form }: Nomination, answers: Answers): boolean {
  const { pledged, publishable } = answers;
  return JSON.stringify(toForm({ ...newAnswers(form), pledged, publishable })) === JSON.stringify(toForm(answers));
}

export const updateForm = ({ number, version }: Nomination, secret: string, answers: Answers): Promise<Nomination> =>
  fetchJson(`nominations/${encodeURIComponent(number)}`, {
    method: 'PUT',
    body: toForm(answers),
    headers: { 'Yepiao-Secret': secret, 'If-Match': `"${version}"` },
  });

export const toUncheckedForm = ({ unit, name, phone }: Sender, answers: Answers): Schema<'NewUncheckedForm'> => ({
  unit,
  name: name.trim(),
  phone: phone.trim() || null,
  form: toForm(answers),
});

export const correctForm = (
  { number, version }: Nomination,
  secret: string,
  body: Schema<'NewUncheckedForm'>,
): Promise<Nomination> =>
  fetchJson(`nominations/${encodeURIComponent(number)}/form`, {
    method: 'PUT',
    body,
    headers: { 'Yepiao-Secret': secret, 'If-Match': `"${version}"` },
  });

/** Replaces any earlier photo, so it is safe to repeat. */
export const uploadPortrait = (kept: Kept, file: Blob): Promise<unknown> =>
  fetchJson(`nominations/${encodeURIComponent(kept.number)}/photo`, { ...toUpload(file), headers: withSecret(kept) });
