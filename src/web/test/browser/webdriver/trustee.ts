/** A sole trustee who uses the offline page. The API stands in for the chair, who would pass the files on. */
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Schema } from '../../../src/base/asked.ts';
import { BOARD_FORMAT, boardOf } from '../../../src/trustee/board.ts';
import type { Json, Program } from '../program.ts';
import type { Stage } from '../stage.ts';
import { PATIENCE_MS } from './engine.ts';
import { LAPTOP, type Visitor } from './visitor.ts';

const PASSPHRASE = '湖光 西瓜 雨伞 1966';

/** Saves an offline page from the service, and opens it from the disk. */
export async function openOfflinePage(visitor: Visitor, program: Program, name: string): Promise<void> {
  const path = visitor.receive(name, await program.bytes(`/${name}`));
  await visitor.open(pathToFileURL(path).href, LAPTOP);
}

export async function receiveRecord(visitor: Visitor, { program, poll }: Stage, name: string): Promise<string> {
  return visitor.receive(name, await program.bytes(`/api/v1/public/polls/${poll}/record`));
}

export class OfflineTrustee {
  readonly #visitor: Visitor;
  readonly #stage: Stage;
  #secret = '';
  #keyPath = '';

  constructor(visitor: Visitor, stage: Stage) {
    this.#visitor = visitor;
    this.#stage = stage;
  }

  async makeKey(): Promise<void> {
    const visitor = this.#visitor;
    const { chair, path, program } = this.#stage;
    const body = { singles: ['赵书记'] };
    const { links } = await chair.ok<Schema<'TrusteeLinks'>>('POST', `${path}/trustees`, { body });
    this.#secret = links[0]?.link.split('#')[1] ?? '';

    const view = await this.#post<Schema<'TrusteeView'>>('table', {});
    const board = JSON.stringify({ format: BOARD_FORMAT, ...boardOf(view, undefined) });
    await openOfflinePage(visitor, program, 'yepiao-trustee.html');
    await visitor.upload('放进收到的文件', visitor.receive('board.json', board));

    await visitor.fill('口令', PASSPHRASE);
    await visitor.fill('再输一遍', PASSPHRASE);
    this.#keyPath = await visitor.download('做我的钥匙', '.key');
    await visitor.upload('选择钥匙文件', this.#keyPath);
    await this.#post('messages', { step: 1, message: await this.#save('public-key.json') });
  }

  /** Checks, signs and decrypts the record. Returns the path of the copy that was checked. */
  async count(): Promise<string> {
    const visitor = this.#visitor;
    await this.#waitForCount('signing');
    const record = visitor.receive('to-sign.zip', await this.#stage.downloadFullRecord());

    await openOfflinePage(visitor, this.#stage.program, 'yepiao-trustee.html');
    await visitor.upload('放进收到的文件', record);
    await visitor.upload('选择钥匙文件', this.#keyPath);
    await visitor.fill('口令', PASSPHRASE);
    await visitor.press('打开钥匙');
    await visitor.find('h2', '核对无误，请签名');
    await visitor.shoot('trustee');

    await visitor.download('签名', '.key');
    await this.#post('signature', { signature: await this.#save('signature-') });
    await this.#waitForCount('decrypting');

    await visitor.press('开票');
    await this.#post('share', { share: await this.#save('part-') });
    await this.#waitForCount('counted');
    return record;
  }

  async #save(button: string): Promise<string> {
    return readFileSync(await this.#visitor.download(button, '.json'), 'utf8');
  }

  #post<T>(path: string, fields: Record<string, Json>): Promise<T> {
    const body = { secret: this.#secret, ...fields };
    return this.#stage.program.ok<T>('POST', `/api/v1/public/trustee/${path}`, { body });
  }

  async #waitForCount(wanted: string): Promise<void> {
    const { program, poll } = this.#stage;
    const isReached = async (): Promise<boolean> => {
      const { stage } = await program.ok<{ stage: string }>('GET', `/api/v1/public/polls/${poll}/count`);
      return stage === wanted;
    };
    await this.#visitor.driver.wait(isReached, PATIENCE_MS, `the count did not reach “${wanted}”`);
  }
}
