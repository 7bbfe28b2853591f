/** Describes a fault as data, so that the verifier can translate it without reading its English message. */
import type { Code } from './fault.ts';

/** The values that each kind of fault reports. Positions start at 0. */
export interface DetailValues {
  // JSON and elections.
  notCanonical: [offset: number];
  version: [version: number];
  group: [];
  uuid: [];
  keyIsIdentity: [];
  keyPoint: [cause: Code];
  minAboveMax: [question: number];
  ballotSize: [size: number, limit: number];

  // Ballots.
  otherUuid: [];
  otherHash: [];
  answerCount: [found: number, expected: number];
  choiceCount: [question: number, found: number, expected: number];
  proofCount: [question: number];
  notHidden: [question: number, choice: number];
  choicePoint: [question: number, choice: number, cause: Code];
  individualProof: [question: number, choice: number];
  overallProof: [question: number];
  blankProof: [question: number];
  credentialIsIdentity: [];
  credentialPoint: [cause: Code];
  signedHash: [];
  ballotSignature: [];

  // Notes, checkpoints and receipts.
  noteLayout: [];
  notPlainText: [];
  signatureCount: [];
  signatureLine: [index: number];
  noteSignature: [signer: string];
  unsigned: [signer: string];
  unsignedBySender: [];
  checkpointLayout: [];
  otherLog: [];
  logTooShort: [expected: number, found: number];
  logDiffers: [size: number];
  receiptLayout: [];
  otherPoll: [];
  notABallot: [];
  receiptLine: [index: number];

  // Signed documents.
  tooLong: [limit: number];
  jwsLayout: [];
  jwsHeader: [member: string];
  jwsEncoding: [part: string];
  jwsSignature: [];
}

/** A kind of fault, followed by its values. */
export type Detail = { [Kind in keyof DetailValues]: readonly [Kind, ...DetailValues[Kind]] }[keyof DetailValues];
