/** Queues scanned serials and sends each exactly once, because a scanner is faster than the network. */
import { computed, ref, shallowRef, watch } from 'vue';
import { room } from '../../base/figures.ts';
import { randomKey } from '../../base/form.ts';
import { asRefused, type Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { api, isClockDoubted, read } from '../client.ts';
import { useDraft } from '../draft.ts';
import { session } from '../session.ts';
import type { PollPath } from './papers.ts';
import { playVerdict } from './sound.ts';
import { STATES, TEXTS } from './words.ts';

interface Scan {
  readonly serial: string;
  readonly envelope: Schema<'EnvelopeSeen'>;
  /** The sealed box that held the envelope. Set only after voting has ended. */
  readonly box?: string;
  /** The idempotency key, which is reused when the scan is retried. */
  readonly key: string;
}

export interface Verdict {
  readonly good: boolean;
  /** Whether the teller can go on without looking at the screen. */
  readonly isRoutine?: boolean;
  readonly word: Bilingual;
  /** Missing if the paper was not found. */
  readonly flat?: Bilingual;
  readonly advice?: Bilingual;
  /** Warns that the flat's owner has changed, which affects who must have signed. */
  readonly ownerNote?: Bilingual | undefined;
}

/** How many earlier scan results stay on the screen. */
const MAX_HISTORY = 50;

export function toVerdict({ fate, address, said, owner_note, needs_attention }: Schema<'PaperReceived'>): Verdict {
  const good = fate === 'valid';
  const isRoutine = good && !owner_note && !needs_attention;
  return { good, isRoutine, word: STATES[fate], flat: room(address), advice: said, ownerNote: owner_note };
}

export function useScans(path: PollPath, onRecorded: () => void) {
  const { fields } = useDraft<{ waiting: Scan[] }>(`scans/${path.poll}/${session.me?.id}`, { waiting: [] });
  const verdicts = shallowRef<readonly (Scan & Verdict)[]>([]);
  const sending = ref(false);

  /** Submits a scan. Returns `undefined` after a temporary failure, so that the scan can be retried. */
  async function submitScan({ serial, envelope, box, key }: Scan): Promise<Verdict | undefined> {
    const params = { path, header: { 'Idempotency-Key': key } };
    try {
      const received = await read(
        api.POST('/api/v1/communities/{community}/polls/{poll}/papers/return', {
          params,
          body: { serial, envelope, ...(box && { box }) },
        }),
      );
      return toVerdict(received);
    } catch (reason) {
      const { code, status, message } = asRefused(reason);
      if (code === 'offline' || status === 429 || status >= 500) return undefined;

      if (code === 'paper_same_hand') return { good: false, word: TEXTS.refused, advice: TEXTS.sameHand };
      if (code === 'enter_by_two') return { good: false, word: TEXTS.refused, advice: TEXTS.confirmBoxFirst };
      if (code === 'paper_returned') return { good: false, word: TEXTS.recordedBefore, advice: TEXTS.scannedTwice };
      return { good: false, word: TEXTS.refused, advice: bilingual(message, message) };
    }
  }

  async function sendQueuedScans(): Promise<void> {
    if (sending.value) return;

    sending.value = true;
    for (let scan = fields.waiting[0]; scan; scan = fields.waiting[0]) {
      const verdict = await submitScan(scan);
      playVerdict(verdict?.isRoutine === true);
      if (!verdict) break;

      fields.waiting.shift();
      verdicts.value = [{ ...scan, ...verdict }, ...verdicts.value.slice(0, MAX_HISTORY)];
    }
    sending.value = false;

    if (fields.waiting.length === 0) onRecorded();
  }

  watch(isClockDoubted, (isDoubted) => isDoubted || sendQueuedScans());

  return {
    verdicts,
    /** Serials that could not be sent. */
    unsent: computed(() => (sending.value ? [] : fields.waiting.map(({ serial }) => serial))),
    sendQueuedScans,
    add: (scan: Omit<Scan, 'key'>): void => {
      fields.waiting.push({ ...scan, key: randomKey() });
      void sendQueuedScans();
    },
  };
}
