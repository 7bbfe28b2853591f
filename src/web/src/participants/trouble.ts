/** Why a trustee or a registrar cannot go on, in words that say what to do. They never cite a secret. */
import type { Said } from '../audit/said.ts';

export class Trouble extends Error {
  readonly said: Said;

  constructor(what: Said) {
    super(what.en);
    this.said = what;
  }
}

/** A message of the key ceremony is wrong: written so by this member, or changed on its way. */
export class FalseMessage extends Trouble {
  /** The sender's number within the joint key, from 1. */
  readonly member: number;

  constructor(member: number, what: Said) {
    super(what);
    this.member = member;
  }
}
