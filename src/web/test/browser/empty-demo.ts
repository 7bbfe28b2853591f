/** `yepiao demo --empty`, with a proposal on which one owner can vote. */
import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { programPath } from './program.ts';

const PHONE = '19900000001';
const OWNER = {
  building: '1',
  room: '101',
  area_centi_m2: 7050,
  name: '丁文华',
  id_number: '990104196002010120',
  phone: PHONE,
};
const NEIGHBOUR = { building: '1', room: '102', area_centi_m2: 8900, name: '王秀兰', id_number: '990104196003010149' };

export class EmptyDemo {
  /** `http://127.0.0.1:PORT/api`. */
  readonly api: string;
  readonly #child: ChildProcess;
  #pollPath = '';

  private constructor(api: string, child: ChildProcess) {
    this.api = api;
    this.#child = child;
  }

  static async start(options: readonly string[]): Promise<EmptyDemo> {
    const args = ['--lang', 'en', 'demo', '--empty', '--port', '0', ...options];
    const child = spawn(programPath ?? '', args, { stdio: ['ignore', 'pipe', 'inherit'] });
    for await (const line of createInterface({ input: child.stdout })) {
      const api = /API=(\S+)/.exec(line)?.[1];
      if (api) return new EmptyDemo(api, child);
    }
    throw new Error('the demo did not start');
  }

  stop(): void {
    this.#child.kill();
  }

  /** Returns the poll's public URL, the owner's link, and the link of a neighbour who has no phone. */
  async openPoll(): Promise<{ pollUrl: string; link: string; neighbourLink: string }> {
    const { items } = await this.#asChair<{ items: [{ id: string }] }>('v1/communities');
    const community = `v1/communities/${items[0].id}`;

    const upload = await this.#asChair(`${community}/roll/import-rows`, { rows: [OWNER, NEIGHBOUR] });
    await this.#asChair(`${community}/roll/imports/${upload.id}/take`, {});

    const item = { type: 'matter', subject: 'management_rules', title: '是否通过管理规约' };
    const poll = await this.#asChair(`${community}/polls`, { title: '业主大会会议', items: [item] });
    this.#pollPath = `${community}/polls/${poll.id}`;
    await this.skipTo('open');

    const print = `${this.#pollPath}/slips/print`;
    const fetchLink = async (number: number): Promise<string> => {
      const { slips } = await this.#asChair<{ slips: [{ link: string }] }>(print, { number });
      return slips[0].link;
    };
    return {
      pollUrl: `${this.api}/v1/public/polls/${poll.id}`,
      link: await fetchLink(1),
      neighbourLink: await fetchLink(2),
    };
  }

  async skipTo(to: 'open' | 'published'): Promise<void> {
    await this.#call('demo/skip', { to });
  }

  async readCode(): Promise<string> {
    const response = await fetch(`${this.api}/demo/codes/${PHONE}`);
    return (await response.text()).trim();
  }

  /** Has a teller look up a voter who is waiting for an ID check. */
  async lookUpVoter(voter: { serial: string; pairing: string }): Promise<{ names: string[] }> {
    const teller = await this.#signIn('jianpiao1');
    const { id } = await this.#call<{ id: string }>('v1/me', undefined, teller);
    await fetch(`${this.api}/${this.#pollPath}/staff/${id}/roles/teller`, {
      method: 'PUT',
      headers: await this.#signIn('zuzhang'),
    });

    return this.#call(`${this.#pollPath}/attestations/look`, voter, teller);
  }

  async #signIn(login: string): Promise<Record<string, string>> {
    const session = await this.#call<{ access_token: string }>('demo/sessions', { login });
    return { Authorization: `Bearer ${session.access_token}` };
  }

  async #asChair<Result = { id: string }>(path: string, body?: object): Promise<Result> {
    return this.#call<Result>(path, body, { ...(await this.#signIn('zuzhang')), 'If-Match': '"1"' });
  }

  async #call<Result>(path: string, body?: object, headers: Record<string, string> = {}): Promise<Result> {
    const response = await fetch(`${this.api}/${path}`, {
      method: body ? 'POST' : 'GET',
      headers: { 'Content-Type': 'application/json', ...headers },
      body: body ? JSON.stringify(body) : null,
    });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return (await response.json()) as Result;
  }
}
