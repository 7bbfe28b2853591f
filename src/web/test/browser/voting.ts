/** From the announcement to the vote: a trustee's key, slips, and owners who vote with the program's own voter. */
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { programPath, type Json, type Program } from './program.ts';
import { OWNERS, type Stage } from './stage.ts';

interface Slip {
  readonly number: number;
  readonly link: string;
  readonly serial: string;
}

/** A PNG of one grey dot, as a photo. */
export const PHOTO = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg==';

export class Voting {
  readonly #stage: Stage;
  readonly #program: Program;
  readonly #folder = mkdtempSync(join(tmpdir(), 'yepiao-voting-'));
  #slips: readonly Pick<Slip, 'number' | 'link'>[] = [];
  #trustee: { readonly secret: string; readonly own: readonly string[] } = { secret: '', own: [] };

  constructor(stage: Stage) {
    this.#stage = stage;
    this.#program = stage.program;
  }

  close(): void {
    rmSync(this.#folder, { recursive: true, force: true });
  }

  /** A file that only this test reads. */
  #file(name: string, content: string): string {
    const path = join(this.#folder, name);
    writeFileSync(path, content, { mode: 0o600 });
    return path;
  }

  /** Key, credentials and opening; then the hour comes. */
  async open(): Promise<void> {
    await this.prepare();
    await this.opens();
  }

  /** The hour comes. */
  async opens(): Promise<void> {
    const { meeting } = await this.#program.ok('GET', `/api/v1/public/polls/${this.#stage.poll}`);
    await this.#until(meeting.opens, 'open');
  }

  /** Key, credentials, opening and slips. */
  async prepare(opening: Json = {}): Promise<void> {
    await this.makeKey();
    await this.makeSlips(opening);
  }

  /** One trustee. */
  async makeKey(): Promise<void> {
    const { chair, path } = this.#stage;
    const { links } = await chair.ok('POST', `${path}/trustees`, { body: { singles: ['街道赵书记'] } });
    const [key, passphrase] = [join(this.#folder, 'trustee.key'), this.#file('passphrase', 'sieben mal sieben')];
    this.#trustee = { secret: (links[0].link as string).split('#')[1] ?? '', own: ['--key', key, '--passphrase-file', passphrase] };
    const message = this.#trusteeMakes('keygen', 'half.json', ['--name', '街道赵书记', '--work-factor', '8']);
    await this.#program.ok('POST', '/api/v1/public/trustee/messages', { body: { secret: this.#trustee.secret, step: 1, message } });
  }

  trusteeLink = (): string => `${this.#program.url}/trustee#${this.#trustee.secret}`;

  /** The slips that an authority has printed, in the order of the voters. */
  useSlips(links: readonly string[]): void {
    this.#slips = links.map((link, at) => ({ number: at + 1, link }));
  }

  /** Credentials by the service, opening and slips. */
  async makeSlips(opening: Json = {}): Promise<void> {
    const { chair, path } = this.#stage;
    await chair.ok('POST', `${path}/voters`, { body: { made_by: 'service', because: '业主同意由系统制作' } });
    await this.noticeHangs('meeting');
    await chair.ok('POST', `${path}/opening`, { body: opening });
    this.#slips = (await chair.ok('POST', `${path}/slips/print`, { body: {} })).slips;
  }

  /** The link of an owner's slip, from 1. */
  slip(number: number): string {
    const slip = this.#slips.find((own) => own.number === number);
    if (!slip) throw new Error(`no slip ${number}`);
    return slip.link;
  }

  /** The poll does not open until the meeting's notice has been posted. */
  async noticeHangs(kind: string): Promise<void> {
    await postNotice(this.#stage, kind);
  }

  async end(extended?: string): Promise<void> {
    const { meeting } = await this.#program.ok('GET', `/api/v1/public/polls/${this.#stage.poll}`);
    await this.#until(extended ?? meeting.closes, 'closed');
  }

  /** A command of the trustee's own program; the file that it writes. */
  #trusteeMakes(command: string, name: string, more: readonly string[]): string {
    const out = join(this.#folder, name);
    const made = spawnSync(programPath as string, ['--lang', 'en', 'trustee', command, ...this.#trustee.own, '--out', out, ...more], { encoding: 'utf8' });
    if (made.status !== 0) throw new Error(`trustee ${command}: ${made.stderr}`);
    return readFileSync(out, 'utf8');
  }

  /** Once the papers are sealed, if there are any: the trustee checks the record, signs, and opens both sums. */
  async count(): Promise<void> {
    const { secret } = this.#trustee;
    await this.#countComesTo('signing');
    const signature = this.#trusteeMakes('sign', 'signature.json', ['--not-compared', await this.#record('to-sign.zip')]);
    await this.#program.ok('POST', '/api/v1/public/trustee/signature', { body: { secret, signature } });
    await this.#countComesTo('decrypting');
    const share = this.#trusteeMakes('decrypt', 'share.json', [await this.#record('to-decrypt.zip')]);
    await this.#program.ok('POST', '/api/v1/public/trustee/share', { body: { secret, share } });
    await this.#stage.comesTo('counted');
  }

  async #record(name: string): Promise<string> {
    const path = join(this.#folder, name);
    writeFileSync(path, await this.#program.bytes('/api/v1/public/trustee/record', { 'Yepiao-Secret': this.#trustee.secret }));
    return path;
  }

  async #countComesTo(stage: string): Promise<void> {
    for (let turn = 0; turn < 300; turn += 1) {
      const { stage: now } = await this.#program.ok('GET', `/api/v1/public/polls/${this.#stage.poll}/count`);
      if (now === stage) return;
      await new Promise((resolve) => setTimeout(resolve, 200));
    }
    throw new Error(`the count does not come to ${stage}`);
  }

  async #until(time: string, state: string): Promise<void> {
    await this.#program.wait((Date.parse(time) - (await this.#program.now())) / 1000 + 1);
    await this.#stage.comesTo(state);
  }

  /** The owner of this number, from 1, votes by SMS; what the receipt says. */
  async vote(number: number, choices: readonly (readonly number[])[]): Promise<string> {
    const link = this.slip(number);
    const phone = OWNERS[number - 1]?.[2] ?? '';
    const receipt = join(this.#folder, `receipt-${number}.txt`);
    rmSync(receipt, { force: true });
    const args = ['--lang', 'en', 'vote', '-', '--server', this.#program.url, '--choices', this.#file(`choices-${number}.json`, JSON.stringify(choices)), '--receipt', receipt];
    const before = await this.#program.codes(phone);
    const child = spawn(programPath as string, args, { stdio: ['pipe', 'pipe', 'pipe'] });
    const said: string[] = [];
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (data: Buffer) => said.push(data.toString()));
    const done = new Promise<number | null>((resolve) => child.on('exit', resolve));
    child.stdin.write(`${link}\n`);
    child.stdin.end(`${await this.#program.code(phone, before)}\n`);
    if ((await done) !== 0) throw new Error(said.join(''));
    return readFileSync(receipt, 'utf8');
  }
}

/** Fills in a notice, finalises it and uploads a photo of it on the board. */
export async function postNotice({ chair, path }: Stage, kind: string): Promise<void> {
  const place = '3栋公告栏';
  const draft = await chair.ok('POST', `${path}/notices`, { body: { kind } });
  const parts = (draft.parts as { text: string }[]).map((part) => ({ ...part, text: part.text.replaceAll('【请填写】', '小区门卫室') }));
  const notice = `${path}/notices/${draft.id}`;
  await chair.change('PUT', notice, { parts, places: [place], ...(draft.window === undefined ? {} : { window: draft.window }) });
  const { etag } = await chair.ask('GET', notice);
  await chair.ok('POST', `${notice}/freeze`, { headers: { 'If-Match': etag } });
  await chair.ok('POST', `${notice}/postings?seen=hangs&place=${encodeURIComponent(place)}`, { raw: Buffer.from(PHOTO, 'base64') });
}
