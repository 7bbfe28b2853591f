/**
 * The module that is served as `/api/ballot.mjs`: the voting page's engine without its screens. Its interface is
 * documented in `public.d.ts`.
 */
import type { components } from '../api/types.ts';
import { trimLink } from '../base/link.ts';
import type { Cast } from '../crypto/index.ts';
import { parseSlip, type Slip } from '../vote/slip.ts';
import { type Answered, Engine, type Possession, type Promised } from '../vote/work/engine.ts';
import { toSelections } from './choices.ts';
import { PollClient } from './client.ts';
import { BallotError } from './error.ts';
import type * as Public from './public.d.ts';

export { BallotError };

type Schemas = components['schemas'];

interface Context {
  /** The service's origin. Proofs are bound to it, wherever this code runs. */
  readonly origin: string;
  readonly client: PollClient;
  readonly engine: Engine;
}

/** The other levels follow from a registration, so a voter cannot choose them. */
const isMethod = (level: string): level is Public.Ballot['methods'][number] =>
  ['sms', 'witness', 'official', 'digits'].includes(level);

export const openBallot: typeof Public.openBallot = async (link, { language = 'zh', key: registrationKey } = {}) => {
  const { origin, slip } = parseLink(link);
  const client = new PollClient(origin, slip.poll, language);
  const engine = new Engine();
  const context = { origin, client, engine };

  const poll = await client.json<Schemas['PublicPoll']>('');
  const questions = await loadQuestions(context, slip);
  const { session, voter, levels, pairing, lacks_phone: lacksPhone } = await beginSession(context, slip);
  if (registrationKey !== undefined) await client.json('/cast-sessions/check', { session, passes: [registrationKey] });

  // Sorting these in place for display would make the caller's indexes point to other answers.
  Object.freeze(questions);
  questions.forEach(({ answers }) => Object.freeze(answers));

  // A retry sends the same bytes, which the service counts once.
  let lastAttempt: { readonly choices: string; readonly ballot: Cast } | undefined;

  return {
    questions,
    withdrawn: poll.struck.map(({ name }) => name),
    voter: { room: voter.room, name: voter.name },
    methods: levels.filter(isMethod).filter((method) => method !== 'sms' || !lacksPhone),
    serial: slip.serial,
    pairing,

    async sendCode() {
      const sent = await client.json<Schemas['CastCodeSent']>('/cast-sessions/code', { session });
      const { phone, wait_seconds: waitSeconds, sms_unavailable: smsUnavailable } = sent;
      return { phone, waitSeconds, ...(smsUnavailable && { smsUnavailable }) };
    },

    async confirm(code, method = 'sms') {
      await client.json('/cast-sessions/confirm', { session, level: method, typed: code });
    },

    async startRealNameCheck() {
      const { address } = await client.json<Schemas['RealNameLink']>('/cast-sessions/official', { session });
      return address;
    },

    async cast(choices) {
      const selections = toSelections(questions, choices);
      const key = JSON.stringify(selections);
      if (lastAttempt?.choices !== key) {
        engine.seal(selections);
        lastAttempt = { choices: key, ballot: engine.sign() };
      }

      const { ballot } = lastAttempt;
      const receipt = await sendBallot(context, session, ballot);
      return checkReceipt(context, receipt, ballot.tracker);
    },
  };
};

function parseLink(link: string): { origin: string; slip: Slip } {
  try {
    const url = new URL(link);
    const slip = parseSlip(url.pathname, trimLink(url.hash.slice(1)));
    if (slip) return { origin: url.origin, slip };
  } catch {
    // The cause is dropped, because it would put the credential into the caller's logs.
  }
  throw new BallotError('bad_link', "Expected a slip's link: https://HOST/v/POLL#CREDENTIAL.SERIAL");
}

async function loadQuestions({ client, engine }: Context, slip: Slip): Promise<readonly Public.Question[]> {
  const [election, opening] = await Promise.all([
    client.bytes('/opening/election.json'),
    client.bytes('/opening/opening.json'),
  ]);

  try {
    return engine.prepare({ poll: slip.poll, credential: slip.credential, election, opening }).questions;
  } catch (cause) {
    throw new BallotError('bad_election', 'election.json does not match opening.json or the link', { cause });
  }
}

async function provePossession({ origin, client, engine }: Context): Promise<Possession> {
  const { nonce } = await client.json<Schemas['Challenge']>('/challenges', {});
  return engine.prove(origin, nonce);
}

async function beginSession(context: Context, { serial }: Slip): Promise<Schemas['CastSession']> {
  const proof = await provePossession(context);
  const session = await context.client.json<Schemas['CastSession']>('/cast-sessions', { ...proof, serial });
  if (!session.hindrance) return session;

  const receipt = session.tracker ? await findReceipt(context, session.tracker) : undefined;
  throw new BallotError(session.hindrance, `This slip cannot vote now (${session.hindrance})`, { receipt });
}

/** Returns the unchecked receipt. */
async function sendBallot(context: Context, session: string, { ballot, hints, tracker }: Cast): Promise<string> {
  const { client } = context;
  try {
    // A new token works for every ID method, and cannot have expired while the voter was choosing.
    const proof = await provePossession(context);
    const token = await client.json<Schemas['CastToken']>('/cast-sessions/token', { ...proof, session });

    const { receipt } = await client.json<Schemas['Receipt']>('/ballots', { ballot, hints }, token.access_token);
    return receipt;
  } catch (error) {
    // The ballot may have arrived although the response did not.
    const receipt = await findReceipt(context, tracker);
    if (receipt === undefined) throw error;
    return receipt;
  }
}

async function findReceipt({ client }: Context, tracker: string): Promise<string | undefined> {
  const path = `/receipts/${tracker.replace(/\+/g, '-').replace(/\//g, '_')}`;
  const found = await client.json<Schemas['Receipt']>(path).catch(() => undefined);
  return found?.receipt;
}

async function checkReceipt({ client, engine }: Context, receipt: string, tracker: string): Promise<Public.Receipt> {
  const verify = (log?: Answered['log']): Promised => {
    try {
      return engine.verify({ receipt, tracker, ...(log && { log }) });
    } catch (cause) {
      throw new BallotError('bad_receipt', 'The receipt is invalid. Keep it and tell the staff', { cause, receipt });
    }
  };
  const { index } = verify();

  // The signed receipt stays valid if the log is out of reach, and can be checked later.
  const log = await fetchInclusionProof(client, index).catch(() => undefined);
  if (log) verify(log);

  return { tracker, receipt, inLog: log !== undefined };
}

async function fetchInclusionProof(client: PollClient, index: number): Promise<Answered['log']> {
  const checkpoint = new TextDecoder().decode(await client.bytes('/log/checkpoint'));
  const size = Number(checkpoint.split('\n')[1]);
  const { proof } = await client.json<Schemas['Proof']>(`/log/inclusion?index=${index}&size=${size}`);
  return { checkpoint, proof };
}
