/** Loads a poll for the screens that show and edit its questions. */
import type { Schema } from '../../base/query.ts';
import { api, versioned, type Versioned } from '../client.ts';
import { useDraft } from '../draft.ts';
import { sourceOf, useEdition } from '../parts/edition.ts';
import type { PollPath } from '../parts/place.ts';

type Poll = Schema<'Poll'>;
type WriteParams = { path: PollPath; header: { 'If-Match': string } };

const ROUTE = '/api/v1/communities/{community}/polls/{poll}';

/** Returns a poll's rules, with the poll itself as `own`. */
export async function readPollRules(path: PollPath) {
  const params = { path };
  const [own, rules] = await Promise.all([versioned.GET(ROUTE, { params }), api.GET(`${ROUTE}/rules`, { params })]);
  return { ...rules, own };
}

/** Keeps the draft of a form for one part of a poll, and notices if somebody else changes that part. */
export function usePollEdition<Fields extends object>(
  part: string,
  own: Versioned<Poll>,
  read: (poll: Poll) => Fields,
) {
  const path = { community: own.value.community, poll: own.value.id };
  const toFields = ({ value, version }: Versioned<Poll>) => ({ value: read(value), version });
  const readLatest = async () => toFields(await versioned.GET(ROUTE, { params: { path } }));

  const initial = read(own.value);
  const draft = useDraft(`poll/${path.poll}/${part}`, { ...initial, from: sourceOf(initial) });
  const edition = useEdition(toFields(own), draft.fields, readLatest);

  const save = (write: (params: WriteParams) => Promise<unknown>): Promise<void> =>
    edition.save((version) => write({ path, header: { 'If-Match': version } }).then(() => undefined));

  return { ...edition, draft, save };
}
