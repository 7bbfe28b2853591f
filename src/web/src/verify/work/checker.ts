/** The workers that check ballots, and how the auditor spreads ballots over them in small lots. */
import type { Checked, Checker, KnownElection } from '../../audit/checker.ts';
import { checkOne, checkPoint } from '../../audit/checker.ts';
import { Election } from '../../crypto/election.ts';
import { Fault } from '../../crypto/fault.ts';
import type { PointText } from '../../crypto/group.ts';
import type { CheckReply, CheckRequest } from './messages.ts';

/** Ballots in a lot: few, so that the last lots of all end together. */
const BALLOTS = 4;
/** Points in a lot. */
const POINTS = 64;

/** Answers what comes through the port. */
export function serve(port: MessagePort): void {
  let election: Election | undefined;
  port.onmessage = ({ data }: MessageEvent<CheckRequest>) => {
    switch (data.kind) {
      case 'election':
        election = Election.parse(data.bytes);
        break;
      case 'ballots': {
        const known = election as Election;
        const checked = data.ballots.map((bytes) => checkOne(known, bytes));
        port.postMessage({ kind: 'ballots', checked } satisfies CheckReply);
        break;
      }
      case 'points': {
        const faults = data.texts.map((text) => checkPoint(text)).map((fault) => fault && { code: fault.code, message: fault.message });
        port.postMessage({ kind: 'points', faults } satisfies CheckReply);
      }
    }
  };
}

interface Helper {
  readonly port: MessagePort;
  election: Uint8Array | undefined;
  /** Who waits for the answer to each request under way, oldest first. */
  readonly waiting: ((reply: CheckReply) => void)[];
}

/** All checkers behind their ports. */
export class Spread implements Checker {
  readonly #helpers: readonly Helper[];

  constructor(ports: readonly MessagePort[]) {
    this.#helpers = ports.map((port) => {
      const helper: Helper = { port, election: undefined, waiting: [] };
      port.onmessage = ({ data }: MessageEvent<CheckReply>) => helper.waiting.shift()?.(data);
      return helper;
    });
  }

  async ballots({ bytes }: KnownElection, ballots: readonly Uint8Array[]): Promise<readonly Checked[]> {
    return this.#spread(ballots, BALLOTS, async (helper, lot) => {
      if (helper.election !== bytes) {
        helper.election = bytes;
        helper.port.postMessage({ kind: 'election', bytes } satisfies CheckRequest);
      }
      // Copies: a part of a buffer would be sent with the whole of it.
      const reply = await ask(helper, { kind: 'ballots', ballots: lot.map((ballot) => ballot.slice()) });
      return reply.kind === 'ballots' ? reply.checked : [];
    });
  }

  async points(texts: readonly PointText[]): Promise<readonly (Fault | undefined)[]> {
    return this.#spread(texts, POINTS, async (helper, lot) => {
      const reply = await ask(helper, { kind: 'points', texts: lot });
      return reply.kind === 'points' ? reply.faults.map((fault) => fault && new Fault(fault.code, fault.message)) : [];
    });
  }

  /**
   * All lots go out at once, each to the helper that has least left to do: the auditor hears no answer while it reads on. The answers
   * come in the order of the items.
   */
  async #spread<T, R>(items: readonly T[], size: number, work: (helper: Helper, lot: readonly T[]) => Promise<readonly R[]>): Promise<R[]> {
    const lots: Promise<readonly R[]>[] = [];
    for (let from = 0; from < items.length; from += size) {
      const helper = this.#helpers.reduce((best, own) => (own.waiting.length < best.waiting.length ? own : best));
      lots.push(work(helper, items.slice(from, from + size)));
    }
    return (await Promise.all(lots)).flat();
  }
}

const ask = (helper: Helper, request: CheckRequest): Promise<CheckReply> =>
  new Promise((resolve) => {
    helper.waiting.push(resolve);
    helper.port.postMessage(request);
  });
