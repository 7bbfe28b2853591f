/** Errors that tell a trustee or registrar what went wrong and what to do. They never contain secrets. */
import type { Bilingual } from '../i18n/text.ts';

export class ParticipantError extends Error {
  readonly said: Bilingual;

  constructor(what: Bilingual) {
    super(what.en);
    this.said = what;
  }
}

/** A key ceremony message is invalid. Either its sender wrote it that way, or it was altered in transit. */
export class FalseMessageError extends ParticipantError {
  /** The sender's number within the joint key, from 1. */
  readonly member: number;

  constructor(member: number, what: Bilingual) {
    super(what);
    this.member = member;
  }
}
