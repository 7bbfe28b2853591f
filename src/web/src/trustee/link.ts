/** The service, as a trustee with a link reaches it. */
import { said } from '../audit/said.ts';
import { fetchJson, nextStep, Refused, text } from '../base/api.ts';
import type { Schema } from '../base/asked.ts';
import { takeFragment } from '../base/link.ts';
import { remember, remembered } from '../base/memory.ts';
import { Trouble } from '../participants/trouble.ts';
import { boardOf, type Board } from './board.ts';

type View = Schema<'TrusteeView'>;
const SECRET = 'yepiao.trustee-link';

/** Throws a refusal of the service as words for the reader. */
function explain(reason: unknown): never {
  if (!(reason instanceof Refused)) throw reason;
  const [what, next] = [reason.fields[0]?.detail ?? reason.message, nextStep(reason)];
  throw new Trouble(said(`${what}。${next.zh}`, `${what}. ${next.en}`));
}

/** Something public of a poll; nothing while the poll is a draft. */
const readPublic = <Path extends string>(path: Path) =>
  fetchJson(`polls/${path}`, { fresh: true }).catch((reason: unknown) =>
    reason instanceof Refused && reason.status === 404 ? undefined : explain(reason),
  );

export class Link {
  readonly #secret: string;
  #view: View | undefined;
  /**
   * Milliseconds until the next look. Uses of a link count as attempts, of which an address has few; trustees may sit
   * in one room.
   */
  rest = 0;

  private constructor(secret: string) {
    this.#secret = secret;
  }

  /** The link that this tab was opened with. Its secret leaves the address bar. */
  static take(): Link | undefined {
    const secret = takeFragment() || remembered(SECRET);
    history.replaceState(null, '', location.pathname);
    // Another link in the same tab loads no page by itself.
    addEventListener('hashchange', () => location.reload());
    if (!secret) return undefined;
    remember(SECRET, secret);
    return new Link(secret);
  }

  async look(): Promise<Board> {
    this.rest = 15_000;
    const table = this.#view && (await readPublic(`${this.#view.poll}/trustees`));
    if (!this.#view || JSON.stringify(table) !== JSON.stringify(this.#view.table))
      this.#view = await this.#post('table', {});
    const count = await readPublic(`${this.#view.poll}/count`);
    if (count) this.rest = 2000;
    return boardOf(this.#view, count);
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
      throw new Trouble(
        said('投票开始以后才有防改码，请到时再来。', 'There is a checkpoint once voting has begun; come back then.'),
      );
    return explain(reason);
  });
