/**
 * Stores the trustees' links until the tab is closed or the chair signs out, because the service returns each link
 * only once. A trustee's link also authorises the files that the chair uploads for them.
 */
import { ref } from 'vue';
import { Refused } from '../../base/api.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { readDraft, saveDraft } from '../draft.ts';
import type { Task } from './trustee-words.ts';

const KEY_FILE_WARNING = bilingual(
  '这是他的钥匙文件，不该发给任何人。请删掉它，让他发以 .json 结尾的那个。',
  'This is the trustee’s private key file, which nobody else should have. Delete it, and ask for the file that ends in .json.',
);

type Links = Readonly<Record<number, string>>;

/** The links created on this page, by poll. They also survive a reload if the browser allows storage. */
const linksByPoll = ref<Readonly<Record<string, Links>>>({});
const draftKey = (poll: string): string => `trustee-links/${poll}`;
const listLinks = (poll: string): Links => linksByPoll.value[poll] ?? (readDraft(draftKey(poll)) as Links);

function storeLinks(poll: string, links: Links): void {
  saveDraft(draftKey(poll), links);
  linksByPoll.value = { ...linksByPoll.value, [poll]: links };
}

export const linkOf = (poll: string, place: number): string | undefined => listLinks(poll)[place];

/** Stores the links of newly appointed trustees, replacing any earlier links. */
export function rememberTrusteeLinks(poll: string, links: readonly Schema<'TrusteeLink'>[]): void {
  storeLinks(poll, Object.fromEntries(links.map(({ place, link }) => [place, link])));
}

/** Creates a new link for a trustee, which invalidates their previous one. */
export async function makeLink(community: string, poll: string, place: number): Promise<string> {
  const { link } = await api.POST('/api/v1/communities/{community}/polls/{poll}/trustees/{place}/link', {
    params: { path: { community, poll, place } },
  });
  storeLinks(poll, { ...listLinks(poll), [place]: link });
  return link;
}

/** Submits a file produced by the trustee page or the command-line tool. */
export async function uploadTrusteeFile(
  community: string,
  poll: string,
  place: number,
  task: Task,
  file: File,
): Promise<void> {
  // Email clients may append a newline, which is not part of the message.
  const text = (await file.text()).trimEnd();
  if (text.startsWith('age-encryption')) throw new Refused('key_file', t(KEY_FILE_WARNING));

  const link = linkOf(poll, place) ?? (await makeLink(community, poll, place));
  const secret = link.slice(link.indexOf('#') + 1);

  if (task === 'signing' || text.startsWith('{"signature"'))
    await api.POST('/api/v1/public/trustee/signature', { body: { secret, signature: text } });
  else if (task === 'decrypting') await api.POST('/api/v1/public/trustee/share', { body: { secret, share: text } });
  else await api.POST('/api/v1/public/trustee/messages', { body: { secret, step: task, message: text } });
}
