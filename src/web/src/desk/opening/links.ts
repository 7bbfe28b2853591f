/**
 * Trustees' links, until the tab is closed or the chair signs out: the service shows each once. Files that a trustee
 * sent to the chair are handed in with that trustee's link.
 */
import { ref } from 'vue';
import { said } from '../../audit/said.ts';
import { Refused } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { api, read } from '../client.ts';
import { readDraft, saveDraft } from '../draft.ts';
import type { Task } from './trustee-words.ts';

const KEY_FILE = said(
  '这是他的钥匙文件，不该发给任何人。请删掉它，让他发以 .json 结尾的那个。',
  'This is their key file, which nobody else should have. Delete it, and ask for the file that ends in .json.',
);

type Links = Readonly<Record<number, string>>;

/** The links made on this page, by poll. They are also stored, for a reload, unless the browser forbids it. */
const fresh = ref<Readonly<Record<string, Links>>>({});
const nameOf = (poll: string): string => `trustee-links/${poll}`;
const listLinks = (poll: string): Links => fresh.value[poll] ?? (readDraft(nameOf(poll)) as Links);

function storeLinks(poll: string, links: Links): void {
  saveDraft(nameOf(poll), links);
  fresh.value = { ...fresh.value, [poll]: links };
}

export const linkOf = (poll: string, place: number): string | undefined => listLinks(poll)[place];

/** Keeps the links of new trustees, and forgets those of the ones before. */
export function keepLinks(poll: string, made: readonly Schema<'TrusteeLink'>[]): void {
  storeLinks(poll, Object.fromEntries(made.map(({ place, link }) => [place, link])));
}

/** Makes a new link. The one before stops working. */
export async function makeLink(community: string, poll: string, place: number): Promise<string> {
  const { link } = await read(
    api.POST('/api/v1/communities/{community}/polls/{poll}/trustees/{place}/link', {
      params: { path: { community, poll, place } },
    }),
  );
  storeLinks(poll, { ...listLinks(poll), [place]: link });
  return link;
}

/** Hands in what a trustee's page or program wrote. */
export async function handIn(community: string, poll: string, place: number, task: Task, file: File): Promise<void> {
  // A line feed that a mail program put behind it is no part of the message.
  const text = (await file.text()).trimEnd();
  if (text.startsWith('age-encryption')) throw new Refused('key_file', say(KEY_FILE));
  const link = linkOf(poll, place) ?? (await makeLink(community, poll, place));
  const secret = link.slice(link.indexOf('#') + 1);
  if (task === 'signing' || text.startsWith('{"signature"'))
    await read(api.POST('/api/v1/public/trustee/signature', { body: { secret, signature: text } }));
  else if (task === 'decrypting')
    await read(api.POST('/api/v1/public/trustee/share', { body: { secret, share: text } }));
  else await read(api.POST('/api/v1/public/trustee/messages', { body: { secret, step: task, message: text } }));
}
