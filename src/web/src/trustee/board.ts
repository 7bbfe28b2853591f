/**
 * What is public about the trustees of a poll: who they are, and what each has handed in. It comes from the service, or
 * as a file from the chair. It says whom the page waits for; no message in it is used before it was checked.
 */
import type { Schema } from '../base/asked.ts';

/** Of the file that the chair sends to a trustee without a network: a {@link Board} with this `format`. */
export const BOARD_FORMAT = 'yepiao/board/v1';

export interface Colleague {
  readonly place: number;
  readonly name: string;
  /** The number within the joint key; 0 for a key of one's own. */
  readonly member: number;
  /** By round; empty where there is none yet, as is `signature`. */
  readonly messages: readonly string[];
  readonly signature: string;
  readonly shared: boolean;
}

export interface Board {
  readonly poll: string;
  readonly title: string;
  /** The reader's. */
  readonly place: number;
  readonly threshold: number;
  readonly trustees: readonly Colleague[];
  readonly stage: Schema<'CountStage'>;
}

export function boardOf({ poll, title, place, table }: Schema<'TrusteeView'>, count?: Schema<'CountShown'>): Board {
  const trustees = table.trustees.map(({ place: own, name, member = 0 }) => {
    const messages = (member ? [1, 2, 3] : [1]).map(
      (step) => table.messages.find((sent) => sent.place === own && sent.step === step)?.message ?? '',
    );
    const part = count?.trustees.find((other) => other.place === own);
    return {
      place: own,
      name,
      member,
      messages,
      signature: part?.signature ?? '',
      shared: part?.shared_at !== undefined,
    };
  });
  return { poll, title, place, threshold: table.threshold ?? 0, trustees, stage: count?.stage ?? 'voting' };
}

/** The round that a trustee can and should hand in now, from 1; else 0. */
export function owedRound({ trustees }: Board, { messages }: Colleague): number {
  const round = messages.indexOf('') + 1;
  return round <= 1 || trustees.every((other) => !other.member || other.messages[round - 2]) ? round : 0;
}

export const isKeyMade = ({ trustees }: Board): boolean => trustees.every(({ messages }) => !messages.includes(''));

/** The name under which `yepiao trustee ceremony` reads and writes a member's message. */
export const fileOf = (round: number, member: number): string =>
  `${round}-${['certificate', 'polynomial', 'key'][round - 1] ?? ''}-${member}.json`;
