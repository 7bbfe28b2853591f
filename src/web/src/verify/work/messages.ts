/** Messages between the page, its auditor and its checkers. Plain data only: browsers copy it from one to another. */
import type { ArchiveReport } from '../../audit/archive/report.ts';
import type { Checked } from '../../audit/checker.ts';
import type { EvidenceReport } from '../../audit/evidence/audit.ts';
import type { UnpackedFile } from '../../audit/input.ts';
import type { Held as HeldNote } from '../../audit/record/kept.ts';
import type { RecordReport } from '../../audit/record/report.ts';
import type { Revealed } from '../../audit/reveal.ts';
import type { Said } from '../../audit/said.ts';
import type { Code } from '../../crypto/fault.ts';
import type { PointText } from '../../crypto/group.ts';

/** To a worker that was just started: what it is. */
export type Start =
  /** An auditor, with a port to each checker. */
  | { readonly role: 'auditor'; readonly ports: readonly MessagePort[] }
  /** A checker of ballots and points, which listens to this port. */
  | { readonly role: 'checker'; readonly port: MessagePort };

/** From the auditor to a checker. An election stands for all ballots that follow. */
export type CheckRequest =
  | { readonly kind: 'election'; readonly bytes: Uint8Array }
  | { readonly kind: 'ballots'; readonly ballots: readonly Uint8Array[] }
  | { readonly kind: 'points'; readonly texts: readonly PointText[] };

/** From a checker, one for each request but the election, in their order. */
export type CheckReply =
  | { readonly kind: 'ballots'; readonly checked: readonly Checked[] }
  | { readonly kind: 'points'; readonly faults: readonly ({ readonly code: Code; readonly message: string } | undefined)[] };

/** A file, or a copy of its bytes if the browser does not let workers read it. */
export type FileContent = Blob | ArrayBuffer;

/** From the page to the auditor, one at a time. */
export type Task =
  /** Audit a file: a record, an archive or an evidence file. */
  | { readonly kind: 'audit'; readonly file: FileContent; readonly name: string; readonly listing: readonly UnpackedFile[] | undefined }
  /** Hold a receipt or a kept head of the log against the record that was audited, and entries that the log got later. */
  | { readonly kind: 'note'; readonly bytes: Uint8Array; readonly later: readonly Uint8Array[] }
  /** Update the disclosure of the record called `name` with entries that were logged after it was made. */
  | { readonly kind: 'later'; readonly later: readonly Uint8Array[]; readonly name: string }
  /** Hold a time stamp against the record. */
  | { readonly kind: 'stamp'; readonly bytes: Uint8Array; readonly name: string }
  /** Hold an older copy of the record against it. */
  | { readonly kind: 'older'; readonly file: FileContent }
  /** Rebuild a checked ballot: with the election of the file that was audited, or with these bytes. */
  | { readonly kind: 'reveal'; readonly text: string; readonly election: Uint8Array | undefined };

/** What the page shows of a record. */
export type RecordView = Omit<RecordReport, 'opening' | 'digests' | 'leafHashes' | 'end' | 'election' | 'signed' | 'listed' | 'voterAreas'> & {
  /** Who made the credentials. */
  readonly madeBy: 'authority' | 'service' | undefined;
  /** Whether the rules allow online votes only on an official platform. */
  readonly hasOfficialPlatform?: boolean;
};

/** What the printed report names a record by: the whole file, the masked roll and the certificate. */
export interface RecordDigests {
  readonly file: string | undefined;
  readonly roll: string | undefined;
  readonly result: string | undefined;
}

/** `digest` is that of the whole file. A folder has none. */
export interface AuditedEvidence {
  readonly kind: 'evidence';
  readonly report: EvidenceReport;
  readonly digest: string | undefined;
}

/** A file that was audited. `machine`: the report for machines. */
export type Opened =
  | { readonly kind: 'record'; readonly name: string; readonly report: RecordView; readonly valid: boolean; readonly conclusion: Said; readonly machine: object; readonly digests: RecordDigests }
  | { readonly kind: 'archive'; readonly report: ArchiveReport; readonly valid: boolean; readonly conclusion: Said; readonly machine: object }
  | AuditedEvidence
  /** None of these. */
  | { readonly kind: 'neither'; readonly why: 'empty' | 'foreign' | 'no-manifest' | 'folder'; readonly fault?: Said | undefined };

/** A record or an archive. */
export type Audited = Exclude<Opened, { kind: 'neither' | 'evidence' }>;

/** Something held against a record. */
export interface Held extends Omit<HeldNote, 'what'> {
  readonly what: HeldNote['what'] | 'older' | 'extract' | 'stamp';
  /** It names another poll, so it was not compared. */
  readonly isOtherPoll?: true;
  /** Of a time stamp: what checks its signature. */
  readonly command?: string;
}

/** The parts of a record's report that later log entries can change. */
export interface Update extends Pick<Audited, 'conclusion' | 'machine'>, Pick<RecordReport, 'disclosure'> {
  /** The path at which the service lists the next entries. */
  readonly next: string;
}

/** From the auditor to the page. */
export type Reply =
  | { readonly kind: 'progress'; readonly bytes: number; readonly total: number; readonly ballots: number }
  | { readonly kind: 'opened'; readonly opened: Opened }
  | { readonly kind: 'held'; readonly held: Held }
  | { readonly kind: 'updated'; readonly update: Update | undefined }
  | { readonly kind: 'revealed'; readonly revealed: Revealed }
  /** The file could not be read further, e.g. because it was removed. */
  | { readonly kind: 'failed'; readonly reason: string };
