/**
 * The board lists a poll's trustees and what each has submitted. It is public, and comes from the service or in a file
 * from the chair. The page uses it to show progress, and verifies every message before using it.
 */
import type { Schema } from '../base/query.ts';

/** The `format` field of the {@link Board} file that the chair sends to an offline trustee. */
export const BOARD_FORMAT = 'yepiao/board/v1';

export interface Colleague {
  readonly place: number;
  readonly name: string;
  /** The member's number within the joint key, or 0 for a standalone key. */
  readonly member: number;
  /** One message per round. A missing message or signature is an empty string. */
  readonly messages: readonly string[];
  readonly signature: string;
  readonly shared: boolean;
}

export interface Board {
  readonly poll: string;
  readonly title: string;
  /** The position of the trustee who is viewing the board. */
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

/** Returns the round that a trustee should submit now, starting at 1, or 0 if none is due. */
export function findPendingRound({ trustees }: Board, { messages }: Colleague): number {
  const round = messages.indexOf('') + 1;
  return round <= 1 || trustees.every((other) => !other.member || other.messages[round - 2]) ? round : 0;
}

export const isKeyMade = ({ trustees }: Board): boolean => trustees.every(({ messages }) => !messages.includes(''));

/** The name under which `yepiao trustee ceremony` reads and writes a member's message. */
export const fileOf = (round: number, member: number): string =>
  `${round}-${['certificate', 'polynomial', 'key'][round - 1] ?? ''}-${member}.json`;
