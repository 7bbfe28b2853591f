/** State of the auditor's page: what it is doing, and what it found. Nothing here draws. */
import { computed, reactive, shallowRef } from 'vue';
import { said, type Said } from '../audit/said.ts';
import { noteAsSent, readSavedText } from '../audit/saved.ts';
import { readSavedBallot, type SavedBallot } from '../audit/saved-ballot.ts';
import { shortCode } from '../base/short-code.ts';
import locateFullRecord from '../tour/auditor.ts';
import { pollOf, putNoteInAddress, readPollLink, takeAddress, type EvidenceAddress } from './address.ts';
import { entriesOf } from '../audit/record/entries.ts';
import type { EvidenceState } from './evidence/state.ts';
import { explainCertificate, isCertificate } from './certificate.ts';
import type { Folder } from './folder.ts';
import { joinSentences } from './sheet/sheet.ts';
import { fetchBytes, fetchElection, fetchFile, fetchRecordAccess, toEvidencePath, toRecordPath } from './service.ts';
import { watchPace } from './time-left.ts';
import { W } from './words.ts';
import type { Audited, Held } from './work/messages.ts';
import { isSingleFile } from './work/start.ts';
import { GivenUp, Team, type Progress } from './work/team.ts';
import type { Revealed } from '../audit/reveal.ts';

/** Where the page stands. */
export type Step = 'start' | 'fetching' | 'working' | 'done';

/** A receipt or a head of the log is a short text. */
const MAX_NOTE = 1 << 20;
/** A page of the log. */
const MAX_PAGE = 4 << 20;
/** Pages of the log that are fetched for a head: 200 entries each. */
const MAX_PAGES = 50;
const PAGE_SIZE = 200;
/** An `election.json`. */
const MAX_ELECTION = 16 << 20;
/** A code copied from a notice, with or without its label. */
const PRINTED_DIGEST = /^\W*[0-9a-f]{32,64}$/i;

const LATER_UNCHECKED = said(
  '没能核对计票以后的公开记录。后来有没有异议成立、结果有没有更正，请看结果页。',
  'The log entries after the count could not be checked. See the result page for later objections and corrections.',
);

/** Something held against the record, with the file's name; notes with their bytes, to be held again. */
type Kept = Held & { readonly name: string; readonly bytes: Uint8Array | undefined };

type NamedBallot = SavedBallot & { readonly name: string };

/** Without `evidence`, evidence files and their notes are refused. */
export function useSession(evidence?: EvidenceState) {
  const team = new Team();
  const state = reactive({
    step: 'start' as Step,
    file: '',
    progress: { part: 0, ballots: 0 } as Progress,
    timeLeft: undefined as Said | undefined,
    /** Why the last thing did not work. */
    problem: undefined as Said | undefined,
    /** Whether the last file was a sound zip that is not a record. */
    isOtherZip: false,
  });
  const opened = shallowRef<Audited>();
  /** The record, if the page downloaded it and the reader therefore has no copy. */
  const fetchedRecord = shallowRef<Blob>();
  const held = shallowRef<readonly Kept[]>([]);
  /** The reader's own ballots, with the names of their files. They may arrive before the record. */
  const ballots = shallowRef<readonly NamedBallot[]>([]);
  /** Entries that the log got after the record was made. */
  let later: readonly Uint8Array[] = [];
  /** The text of a checked ballot, and what it turned out to be. */
  const reveal = shallowRef<string>();
  const revealed = shallowRef<Revealed>();

  /** The record that is being fetched. */
  let fetching = new AbortController();

  let last: Promise<void> = Promise.resolve();
  /** One thing after another: the auditor answers one question at a time. */
  const guarded = (work: () => Promise<void>): Promise<void> =>
    (last = last.then(async () => {
      state.problem = undefined;
      state.isOtherZip = false;
      try {
        await work();
      } catch (error) {
        // Stopped on purpose says nothing more.
        const stopped = error instanceof GivenUp && error.message === 'stopped';
        if (!stopped) state.problem = W.failed;
        if (!(error instanceof GivenUp)) console.error(error);
        if (state.step !== 'done') state.step = 'start';
      }
    }));

  function stop(): void {
    fetching.abort();
    team.stop();
  }

  async function audit(file: Blob, name: string, query = '', listing?: Folder['listing']): Promise<void> {
    Object.assign(state, { step: 'working', file: name, progress: { part: 0, ballots: 0 }, timeLeft: undefined });
    [opened.value, held.value, later] = [undefined, [], []];
    fetchedRecord.value = undefined;
    evidence?.closeFile();
    const estimate = watchPace();
    const found = await team.audit(file, name, (progress) => {
      state.progress = progress;
      state.timeLeft = estimate(progress, performance.now());
    }, listing);
    if (found.kind === 'neither') {
      const isBrokenZip = found.why === 'foreign' && (await file.slice(0, 2).text()) === 'PK';
      state.step = 'start';
      state.isOtherZip = found.why === 'no-manifest' && !found.fault;
      state.problem = joinSentences([{ empty: W.empty, foreign: W.foreign, 'no-manifest': W.noManifest, folder: W.otherFolder }[found.why], isBrokenZip && W.truncated, found.fault]);
      return;
    }
    if (found.kind === 'evidence') {
      state.isOtherZip = true;
      if (evidence) [evidence.audited.value, state.step] = [{ ...found, query, file }, 'done'];
      else [state.problem, state.step] = [W.noManifest, 'start'];
      return;
    }
    opened.value = found;
    if (found.kind === 'record') state.file = found.name;
    // A query means that the page downloaded the file. Opening a local file must not contact the service.
    if (query) await fetchLaterFacts();
    for (const ballot of ballots.value) await holdBallot(ballot);
    state.step = 'done';
    await checkReveal(undefined);
  }

  /** Rebuilds the checked ballot, with this election or with that of the file that was audited. */
  async function checkReveal(election: Uint8Array | undefined): Promise<void> {
    if (reveal.value === undefined) return;
    revealed.value = await team.reveal(reveal.value, election);
  }

  /** Whatever files somebody opens, each by what is in it. */
  const open = (files: readonly File[]): Promise<void> =>
    guarded(async () => {
      const sorted = await Promise.all(files.map(async (file) => ({ file, kind: await kindOf(file) })));
      const main = sorted.filter(({ kind }) => kind === 'record' || kind === 'archive' || kind === 'other');
      const beside = sorted.filter(({ kind }) => kind === 'note' || kind === 'entries' || kind === 'picture' || kind === 'stamp' || kind === 'certificate');
      const election = sorted.find(({ kind }) => kind === 'election');
      const [first] = main;
      if (first) await audit(first.file, first.file.name);
      if (election) await checkReveal(new Uint8Array(await election.file.arrayBuffer()));
      await addAll(beside.map(({ file }) => file));
    });

  const openFolder = (folder: Folder | undefined): Promise<void> =>
    guarded(async () => {
      if (folder) await audit(folder.contents, folder.name, '', folder.listing);
      else state.problem = W.otherFolder;
    });

  /** Receipts, heads and older copies, beside the record that was audited. */
  const keep = (files: readonly File[]): Promise<void> =>
    guarded(() => addAll(files));

  async function addAll(given: readonly File[]): Promise<void> {
    const files: File[] = [];
    for (const file of given) {
      const kind = await kindOf(file);
      if (kind === 'certificate') {
        state.problem = await explainCertificate(file);
        continue;
      }

      const isPicture = kind === 'picture';
      const text = isPicture ? ((await evidence?.readPictureCode(file)) ?? '') : await readNote(file);
      if ((await addBallot(text, file.name)) || (await addNote(text))) continue;
      if (isPicture && evidence) state.problem = W.noCode;
      else if (opened.value?.kind === 'record') files.push(file);
      else state.problem = evidence?.audited.value ? W.noNote : W.keptFirst;
    }
    const kinds = await Promise.all(files.map(kindOf));
    const ofKind = (isEntries: boolean): File[] => files.filter((_, at) => (kinds[at] === 'entries') === isEntries);
    for (const page of ofKind(true)) later = [...later, ...(entriesOf(new Uint8Array(await page.arrayBuffer())) ?? [])];
    for (const file of ofKind(false)) await addHeld(file);
    // Heads that waited for these entries.
    if (ofKind(true).length > 0) await holdAgain();
    if (later.length > 0) await updateDisclosure();
  }

  /** Adds what the later entries disclose to the report, and returns the path of the entries after them. */
  async function updateDisclosure(): Promise<string | undefined> {
    const record = opened.value;
    if (record?.kind !== 'record' || !record.report.disclosure) return undefined;

    const update = await team.update(later, record.name);
    if (!update) {
      state.problem = LATER_UNCHECKED;
      return undefined;
    }

    const { disclosure, conclusion, machine, next } = update;
    opened.value = { ...record, report: { ...record.report, disclosure }, conclusion, machine };
    return next;
  }

  /** A record ends with the count, so only the later entries reveal a miscount that was admitted afterwards. */
  async function fetchLaterFacts(): Promise<void> {
    let next = await updateDisclosure();
    for (let page = 0; next !== undefined && page < MAX_PAGES; page += 1) {
      const fetched = await fetchBytes(next, fetching.signal);
      if (fetching.signal.aborted) {
        opened.value = undefined;
        throw new GivenUp('stopped');
      }

      const entries = fetched && entriesOf(fetched);
      if (!entries) break;

      later = [...later, ...entries];
      next = await updateDisclosure();
      if (entries.length < PAGE_SIZE) return;
    }
    if (next !== undefined) state.problem = LATER_UNCHECKED;
  }

  async function addHeld(file: File): Promise<void> {
    const kind = await kindOf(file);
    const bytes = kind === 'record' || kind === 'stamp' ? undefined : new TextEncoder().encode(await readNote(file));
    const holdFile = async (): Promise<Held> => (kind === 'stamp' ? team.holdStamp(new Uint8Array(await file.arrayBuffer()), file.name) : team.compare(file));
    const found = await (bytes ? holdWithLater(bytes) : holdFile());
    if (found.unreadable) state.problem = W.noNote;
    else held.value = [...held.value, { ...found, name: file.name, bytes }];
  }

  /** Returns whether the text is a ballot's receipt or link. If no file is open, it fetches the poll's record. */
  async function addBallot(text: string, name: string): Promise<boolean> {
    const saved = evidence && readSavedBallot(text);
    if (!saved) return false;

    const ballot = { ...saved, name };
    ballots.value = [...ballots.value.filter(({ tracker, receipt }) => tracker !== saved.tracker || receipt !== saved.receipt), ballot];
    if (saved.receipt !== undefined && !isSingleFile) putNoteInAddress(saved.receipt, '');

    if (opened.value?.kind === 'record') await holdBallot(ballot);
    else if (state.step === 'done') state.problem = W.keptFirst;
    else if (!isSingleFile) await fetchAndAudit(saved.poll);
    return true;
  }

  async function holdBallot({ tracker, receipt, name }: NamedBallot): Promise<void> {
    if (receipt === undefined || opened.value?.kind !== 'record') return;

    const bytes = new TextEncoder().encode(receipt);
    const found = await team.hold(bytes, later);
    // The tracker ties a printed report to the picture.
    const code = shortCode(tracker);
    const words = said(`${found.said.zh}（查票码 ${code}）`, `${found.said.en} (tracking code ${code})`);

    if (found.unreadable) state.problem = W.noNote;
    else held.value = [...held.value, { ...found, said: words, name, bytes }];
  }

  /** Returns whether it is a list's receipt or a board's checkpoint. */
  async function addNote(given: string): Promise<boolean> {
    const kept = evidence?.readNote(given);
    if (!evidence || !kept) return false;
    if (opened.value) state.problem = W.notForRecord;
    else {
      const address = await evidence.addNote(kept);
      if (address) await fetchEvidence(address);
      state.step = evidence.audited.value || evidence.receiptStatus.value ? 'done' : 'start';
    }
    return true;
  }

  async function addNoteText(text: string): Promise<void> {
    if (!(await addBallot(text, '')) && !(await addNote(text))) state.problem = W.noNote;
  }

  async function fetchEvidence(address: EvidenceAddress): Promise<void> {
    const file = await download(toEvidencePath(address));
    if (file) return audit(file, 'evidence.zip', `?${new URLSearchParams({ ...address }).toString()}`);
    state.step = 'start';
    if (!fetching.signal.aborted) state.problem = W.evidenceNotFetched;
  }

  function download(path: string, headers: HeadersInit = {}): Promise<Blob | undefined> {
    state.step = 'fetching';
    fetching = new AbortController();
    return fetchFile(path, fetching.signal, (part) => (state.progress = { part, ballots: 0 }), headers);
  }

  async function holdAgain(): Promise<void> {
    const again: Kept[] = [];
    for (const own of held.value) {
      const { name, bytes, needs } = own;
      again.push(needs !== undefined && bytes ? { ...(await team.hold(bytes, later)), name, bytes } : own);
    }
    held.value = again;
  }

  /** Fetches what the log says since, if a head is newer than the record and the page is the service's. */
  async function holdWithLater(bytes: Uint8Array): Promise<Held> {
    let found = await team.hold(bytes, later);
    for (let page = 0; found.needs !== undefined && page < MAX_PAGES; page += 1) {
      const fetched = await fetchBytes(found.needs);
      const entries = fetched && entriesOf(fetched);
      if (!entries?.length) break;
      later = [...later, ...entries];
      found = await team.hold(bytes, later);
    }
    return found;
  }

  /** What the address asks for. */
  const begin = (): Promise<void> =>
    guarded(async () => {
      const asked = takeAddress();
      if (asked.reveal !== undefined) await showReveal(asked.reveal);
      if (asked.poll !== undefined) await fetchAndAudit(asked.poll);
      if (asked.evidence) await fetchEvidence(asked.evidence);
      if (asked.note !== undefined) await addNoteText(asked.note);
    });

  async function fetchAndAudit(poll: string): Promise<void> {
    state.step = 'fetching';
    // The Stop button is already on the screen.
    fetching = new AbortController();
    const full = await locateFullRecord(poll);
    const record = fetching.signal.aborted ? undefined : await download(full?.path ?? toRecordPath(poll), full?.headers);
    if (record) {
      await audit(record, full ? 'full-record.zip' : 'record.zip', `?poll=${poll}`);
      fetchedRecord.value = record;
      return;
    }

    const access = fetching.signal.aborted ? undefined : await fetchRecordAccess(poll);
    state.step = 'start';
    if (access === 'restricted' || access === 'erased') state.problem = W[access];
    else if (!fetching.signal.aborted) state.problem = W.notFetched;
  }

  async function openPasted(text: string): Promise<void> {
    const link = text.includes('#c1.') ? undefined : readPollLink(text);
    if (PRINTED_DIGEST.test(text.replace(/\s/g, ''))) state.problem = W.pastedDigest;
    else if (!link) await showReveal(text.trim().replace(/^.*#/, ''));
    else if (isSingleFile || link.host !== location.host) state.problem = W.otherSite;
    else await fetchAndAudit(link.poll);
  }

  async function showReveal(text: string): Promise<void> {
    reveal.value = text;
    const poll = pollOf(text);
    const known = opened.value || poll === undefined ? undefined : await fetchElection(poll);
    await checkReveal(known);
  }

  return {
    state,
    opened,
    fetchedRecord,
    held,
    ballots,
    reveal,
    revealed,
    /** Nothing that was checked is wrong, neither in the file nor in what was held against it. */
    holds: computed(() => opened.value?.valid === true && held.value.every((own) => own.holds)),
    open,
    openFolder,
    keep,
    begin,
    /** A note, a link with one, a poll's URL, or the text of a checked ballot. */
    paste: (text: string) =>
      guarded(() => (evidence?.audited.value || /note=|#\/check\/|—|―/.test(text) ? addNoteText(text) : openPasted(text))),
    stop,
    again(): void {
      stop();
      Object.assign(state, { step: 'start', file: '', problem: undefined });
      [opened.value, held.value, later, reveal.value, revealed.value] = [undefined, [], [], undefined, undefined];
      ballots.value = [];
      fetchedRecord.value = undefined;
      evidence?.closeFile();
      if (evidence) evidence.notes.value = [];
    },
  };
}

/** What a file is, by its first bytes. */
async function kindOf(file: File): Promise<'record' | 'archive' | 'note' | 'election' | 'entries' | 'picture' | 'stamp' | 'certificate' | 'other'> {
  const first = new Uint8Array(await file.slice(0, 9).arrayBuffer());
  const begin = String.fromCharCode(...first);
  if (begin.startsWith('PK')) return 'record';
  if (begin === 'BELENIOS\0') return 'archive';
  if (file.size <= MAX_ELECTION && begin.startsWith('{"version')) return 'election';
  if (file.size <= MAX_PAGE && begin.startsWith('{"items"')) return 'entries';
  if (/^(?:\x89PNG|\xff\xd8\xff|RIFF)/.test(begin)) return 'picture';
  if (await isCertificate(file)) return 'certificate';
  if (file.size > MAX_NOTE) return 'other';
  if (/^0[\x81\x82]/.test(begin)) return 'stamp';
  const text = await readNote(file);
  return noteAsSent(text).includes('\n\n— ') || text.includes('note=') ? 'note' : 'other';
}

async function readNote(file: File): Promise<string> {
  return readSavedText(new Uint8Array(await file.slice(0, MAX_NOTE + 1).arrayBuffer()));
}
