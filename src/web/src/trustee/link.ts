/** The API client for a trustee who opened the page through a personal link. */
import { fetchJson, nextStep, Refused, text } from '../base/api.ts';
import { takeFragment } from '../base/link.ts';
import { remember, remembered } from '../base/memory.ts';
import type { Schema } from '../base/query.ts';
import { bilingual } from '../i18n/text.ts';
import { ParticipantError } from '../participants/trouble.ts';
import { fetchFile } from '../verify/service.ts';
import { boardOf, type Board } from './board.ts';

type View = Schema<'TrusteeView'>;
const SECRET = 'yepiao.trustee-link';

/** Rethrows an API error with a message for the user. */
function explain(reason: unknown): never {
  if (!(reason instanceof Refused)) throw reason;
  const detail = reason.fields[0]?.detail ?? reason.message;
  const next = nextStep(reason);
  throw new ParticipantError(bilingual(`${detail}。${next.zh}`, `${detail}. ${next.en}`));
}

/** Fetches a poll's public data. Returns `undefined` while the poll is a draft. */
const readPublic = <Path extends string>(path: Path) =>
  fetchJson(`polls/${path}`, { fresh: true }).catch((reason: unknown) =>
    reason instanceof Refused && reason.status === 404 ? undefined : explain(reason),
  );

export class Link {
  readonly #secret: string;
  #view: View | undefined;
  /**
   * The delay before the next request. Requests with a link are rate-limited per IP address, which trustees in one room
   * may share.
   */
  pollIntervalMs = 0;

  private constructor(secret: string) {
    this.#secret = secret;
  }

  /** Returns the link that this tab was opened with, and removes its secret from the address bar. */
  static take(): Link | undefined {
    const secret = takeFragment() || remembered(SECRET);
    history.replaceState(null, '', location.pathname);
    // Opening another link in this tab changes only the fragment, which does not reload the page.
    addEventListener('hashchange', () => location.reload());

    if (!secret) return undefined;
    remember(SECRET, secret);
    return new Link(secret);
  }

  async fetchBoard(): Promise<Board> {
    this.pollIntervalMs = 15_000;
    const table = this.#view && (await readPublic(`${this.#view.poll}/trustees`));
    if (!this.#view || JSON.stringify(table) !== JSON.stringify(this.#view.table))
      this.#view = await this.#post('table', {});

    const count = await readPublic(`${this.#view.poll}/count`);
    if (count) this.pollIntervalMs = 2000;
    return boardOf(this.#view, count);
  }

  /** Downloads the full record. Returns undefined if that fails. */
  fetchRecord(showProgress: (part: number) => void): Promise<Blob | undefined> {
    const headers = { 'Yepiao-Secret': this.#secret };
    return fetchFile('/api/v1/public/trustee/record', new AbortController().signal, showProgress, headers);
  }

  async sendMessage(step: number, message: string): Promise<void> {
    this.#view = await this.#post('messages', { step, message });
  }

  async sendPart(kind: 'signature' | 'share', content: string): Promise<void> {
    await this.#post(kind, { [kind]: content });
  }

  #post<Path extends string>(path: Path, body: object) {
    return fetchJson(`trustee/${path}`, { body: { secret: this.#secret, ...body } }).catch(explain);
  }
}

export const fetchCheckpoint = (poll: string): Promise<string> =>
  text(`polls/${poll}/log/checkpoint`, { fresh: true }).catch((reason: unknown) => {
    if (reason instanceof Refused && reason.status === 404)
      throw new ParticipantError(
        bilingual(
          '投票开始以后才有防改码，请到时再来。',
          'Checkpoints are available once voting has begun. Please come back then.',
        ),
      );
    return explain(reason);
  });
