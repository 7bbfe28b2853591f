/** Errors that tell a trustee or registrar what went wrong and what to do. They never contain secrets. */
import type { Said } from '../audit/said.ts';

export class Trouble extends Error {
  readonly said: Said;

  constructor(what: Said) {
    super(what.en);
    this.said = what;
  }
}

/** A key ceremony message is invalid. Either its sender wrote it that way, or it was altered in transit. */
export class FalseMessage extends Trouble {
  /** The sender's number within the joint key, from 1. */
  readonly member: number;

  constructor(member: number, what: Said) {
    super(what);
    this.member = member;
  }
}
