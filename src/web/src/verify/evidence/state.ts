/**
 * State for an evidence file and the saved notes checked against it. It is separate from the session because the
 * trustee page does not need it.
 */
import { computed, shallowRef } from 'vue';
import { judgeKeptNote, readKeptNote, type KeptNote } from '../../audit/evidence/kept.ts';
import { putNoteInAddress, type EvidenceAddress } from '../address.ts';
import type { AuditedEvidence } from '../work/messages.ts';
import { describeEvidence, findOwnPage } from './describe.ts';
import { addOwnResponse, takeOwnResponse } from './own-line.ts';
import { readPictureCode } from './picture.ts';
import { fetchReceiptStatus, type ReceiptStatus } from './service.ts';

export type EvidenceState = ReturnType<typeof useEvidence>;

export function useEvidence() {
  /** `query` is set if the page downloaded the file. Every download differs, so `file` retains this one for saving. */
  const audited = shallowRef<AuditedEvidence & { readonly query: string; readonly file: Blob }>();
  /** Response receipts and board checkpoints. The user may open these before the evidence file. */
  const notes = shallowRef<readonly KeptNote[]>([]);
  const receiptStatus = shallowRef<ReceiptStatus>();
  const ownLine = takeOwnResponse();

  const judged = computed(() => {
    const evidence = audited.value?.report.evidence;
    return evidence ? notes.value.map((kept) => addOwnResponse(judgeKeptNote(kept, evidence), kept, ownLine)) : [];
  });

  return {
    audited,
    notes,
    receiptStatus,
    sheet: computed(() => audited.value && describeEvidence(audited.value, judged.value, audited.value.query)),
    /**
     * A link to the owner's response, shown if the file came from this server and the report does not include one yet.
     */
    ownPage: computed(() => {
      const evidence = audited.value?.query ? audited.value.report.evidence : undefined;
      return evidence && !judged.value.some(({ line }) => line !== undefined) ? findOwnPage(evidence) : undefined;
    }),
    readNote: readKeptNote,
    readPictureCode,
    /** Adds a note, looking it up on the server if no file is open. Returns the evidence file to fetch, if any. */
    async addNote(kept: KeptNote): Promise<EvidenceAddress | undefined> {
      notes.value = [...notes.value.filter(({ note }) => note !== kept.note), kept];
      const found = audited.value ? undefined : await fetchReceiptStatus(kept);

      // Leave the URL alone for a local file, since a URL cannot reopen it.
      if (found || audited.value?.query) putNoteInAddress(kept.note, audited.value?.query ?? '');
      if (found && 'estate' in found) return found;

      receiptStatus.value = found;
      return undefined;
    },
    closeFile(): void {
      audited.value = undefined;
      receiptStatus.value = undefined;
    },
  };
}
