/** Registers and approves owners over REST, for tests that begin where the form ends. */
import type { APIRequestContext } from '@playwright/test';
import { onTestFinished } from './fixtures.ts';
import type { Json, Person, Program } from './program.ts';
import { HELPER, OWNERS, Stage } from './stage.ts';
import { PHOTO, Voting } from './voting.ts';

export interface Registration {
  readonly number: string;
  readonly secret: string;
  readonly key: string;
  readonly code: string;
}

export class RegisteredOwners {
  readonly stage: Stage;
  readonly voting: Voting;
  readonly reviewer: Person;
  readonly colleague: Person;

  private constructor(stage: Stage) {
    this.stage = stage;
    this.voting = new Voting(stage);
    [this.reviewer, this.colleague] = stage.members as [Person, Person];
  }

  /** Announces a poll that accepts photos, and prints its slips. */
  static async prepare(program: Program): Promise<RegisteredOwners> {
    const stage = await Stage.new(program, [], [{ type: 'matter', subject: 'other_major', title: '是否修水泵' }]);
    await stage.publishRoll();
    await stage.waitFor('roll');
    await stage.announce();
    await stage.says(HELPER);

    const owners = new RegisteredOwners(stage);
    onTestFinished(() => owners.voting.close());
    await owners.voting.prepare();
    return owners;
  }

  async openVoting(): Promise<void> {
    await this.voting.opens();
    for (const person of [this.stage.chair, ...this.stage.members]) await person.signIn();
  }

  /** Registers the owner with this number, from 1. `phone` receives the cookie. */
  async register(phone: APIRequestContext, owner: number, way: 'photo' | 'no_slip'): Promise<Registration> {
    const { program, community } = this.stage;
    const [room, name] = OWNERS[owner - 1] ?? [];
    const response = await phone.post(`${program.url}/api/v1/public/communities/${community}/claims`, {
      data: { unit: { building: '3', stair: '2', room }, name, way },
      failOnStatusCode: true,
    });

    const created = (await response.json()) as Registration;
    // Every other response gives the number without its hyphen.
    const registration = { ...created, number: created.number.replace('-', '') };
    if (way === 'photo') await this.sendPhoto(registration);
    return registration;
  }

  async sendPhoto({ number, key }: Registration): Promise<void> {
    await this.stage.program.ok('PUT', `/api/v1/public/claims/${number}/photo?consent=true`, {
      raw: Buffer.from(PHOTO, 'base64'),
      headers: { 'Yepiao-Secret': key },
    });
  }

  approve(registration: Registration, reviewer = this.reviewer): Promise<void> {
    return this.#decide(registration, reviewer, 'confirm', {});
  }

  reject(registration: Registration): Promise<void> {
    return this.#decide(registration, this.reviewer, 'reject', { reason: 'unreadable' });
  }

  async approveByVideo({ key }: Registration, staff: Person): Promise<void> {
    const { program, community } = this.stage;
    const requests = `/api/v1/public/communities/${community}/owner/check-requests`;
    const { serial } = await program.ok<{ serial: string }>('POST', requests, { body: { key } });
    await staff.ok('POST', `/api/v1/communities/${community}/check-requests/confirm`, {
      body: { serial, method: 'video' },
    });
  }

  async #decide({ number }: Registration, reviewer: Person, step: string, body: Json): Promise<void> {
    const claims = `/api/v1/communities/${this.stage.community}/claims`;
    const { items } = await reviewer.ok<{ items: { id: string; number: string }[] }>('GET', claims);
    const claim = `${claims}/${items.find((item) => item.number === number)?.id}`;
    await reviewer.change('POST', `${claim}/${step}`, body, `${claim}/look`, 'POST');
  }
}
