/**
 * An evidence file and the notes that are held against it. They stand apart from the session, which the trustees' page
 * uses without them.
 */
import { computed, shallowRef } from 'vue';
import { judgeKeptNote, readKeptNote, type KeptNote } from '../../audit/evidence/kept.ts';
import { putNoteInAddress, type EvidenceAddress } from '../address.ts';
import type { AuditedEvidence } from '../work/messages.ts';
import { describeEvidence, findOwnPage } from './describe.ts';
import { addOwnLine, takeOwnLine } from './own-line.ts';
import { readPictureCode } from './picture.ts';
import { fetchReceiptStatus, type ReceiptStatus } from './service.ts';

export type EvidenceState = ReturnType<typeof useEvidence>;

export function useEvidence() {
  /** `query` fetches the file again, if it was fetched. That gives other bytes, so `file` is kept to be saved. */
  const audited = shallowRef<AuditedEvidence & { readonly query: string; readonly file: Blob }>();
  /** Receipts of lists and checkpoints of a board. They may come before their file. */
  const notes = shallowRef<readonly KeptNote[]>([]);
  const receiptStatus = shallowRef<ReceiptStatus>();
  const ownLine = takeOwnLine();
  const judged = computed(() => {
    const passed = audited.value?.report.evidence;
    return passed ? notes.value.map((kept) => addOwnLine(judgeKeptNote(kept, passed), kept, ownLine)) : [];
  });

  return {
    audited,
    notes,
    receiptStatus,
    sheet: computed(() => audited.value && describeEvidence(audited.value, judged.value, audited.value.query)),
    /** Where an owner gets his line, if the file came from this service and the report has none. */
    ownPage: computed(() => {
      const passed = audited.value?.query ? audited.value.report.evidence : undefined;
      return passed && !judged.value.some(({ line }) => line !== undefined) ? findOwnPage(passed) : undefined;
    }),
    readNote: readKeptNote,
    readPictureCode,
    /** Without a file the service is asked about the note. Returns the file to fetch, if it names one. */
    async addNote(kept: KeptNote): Promise<EvidenceAddress | undefined> {
      notes.value = [...notes.value.filter(({ note }) => note !== kept.note), kept];
      const found = audited.value ? undefined : await fetchReceiptStatus(kept);
      // A file from the disk cannot be opened by an address.
      if (found || audited.value?.query) putNoteInAddress(kept.note, audited.value?.query ?? '');
      if (found && 'estate' in found) return found;
      receiptStatus.value = found;
      return undefined;
    },
    closeFile(): void {
      [audited.value, receiptStatus.value] = [undefined, undefined];
    },
  };
}
