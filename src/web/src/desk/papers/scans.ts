/** Queues scanned serials and sends each exactly once, because a scanner is faster than the network. */
import { computed, ref, shallowRef, watch } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { asRefused, type Schema } from '../../base/asked.ts';
import { room } from '../../base/figures.ts';
import { randomKey } from '../../base/form.ts';
import { api, isClockDoubted, read } from '../client.ts';
import { useDraft } from '../draft.ts';
import { session } from '../session.ts';
import { playVerdict } from './sound.ts';
import { STATES, T } from './words.ts';

interface Scan {
  readonly serial: string;
  /** The condition of a returned envelope. Omitted when a ballot is being handed to its owner. */
  readonly envelope?: Schema<'EnvelopeSeen'>;
  /** The sealed box that held the envelope. Set only after voting has ended. */
  readonly box?: string;
  /** The idempotency key, which is reused when the scan is retried. */
  readonly key: string;
}

export interface Verdict {
  readonly good: boolean;
  readonly word: Said;
  /** Missing if the paper was not found. */
  readonly flat?: Said;
  readonly advice?: Said;
}

/** How many earlier scan results stay on the screen. */
const MAX_HISTORY = 50;

/** `findOnlyBox` reloads the ballot boxes and returns a name if exactly one box has been confirmed. */
export function useScans(
  path: { community: string; poll: string },
  onRecorded: () => Promise<void>,
  findOnlyBox?: () => Promise<string | undefined>,
) {
  const { fields } = useDraft<{ waiting: Scan[] }>(`scans/${path.poll}/${session.me?.id}`, { waiting: [] });
  const verdicts = shallowRef<readonly (Scan & Verdict)[]>([]);
  const sending = ref(false);

  /** Submits a scan. Returns `undefined` after a temporary failure, so that the scan can be retried. */
  async function submitScan({ serial, envelope, box, key }: Scan): Promise<Verdict | undefined> {
    const params = { path, header: { 'Idempotency-Key': key } };
    try {
      if (!envelope) {
        const { address } = await read(
          api.POST('/api/v1/communities/{community}/polls/{poll}/papers/hand-over', { params, body: { serial } }),
        );
        return { good: true, word: STATES.handed_over, flat: room(address) };
      }

      const {
        fate,
        address,
        said: advice,
      } = await read(
        api.POST('/api/v1/communities/{community}/polls/{poll}/papers/return', {
          params,
          body: { serial, envelope, ...(box && { box }) },
        }),
      );

      // The service's message offers a replacement ballot, but boxes are emptied only after voting has ended.
      if (box && fate === 'void' && ['unsigned', 'torn', 'spoiled'].includes(envelope))
        return { good: false, word: STATES[fate], flat: room(address), advice: T.voidAfterClose };

      return { good: fate === 'valid', word: STATES[fate], flat: room(address), advice };
    } catch (reason) {
      const { code, status, message } = asRefused(reason);
      if (code === 'offline' || status === 429 || status >= 500) return undefined;

      // The second teller may have confirmed the box since this page read it.
      const onlyBox = code === 'enter_by_two' && !box && envelope ? await findOnlyBox?.() : undefined;
      if (onlyBox && envelope) return submitScan({ serial, envelope, box: onlyBox, key: `${key}-box` });

      // Replace the service's generic message. The teller who printed the ballot often meant to record a hand-over.
      if (code === 'paper_same_hand' && envelope) return { good: false, word: T.refused, advice: T.sameHand };

      const wasRecorded = code === 'paper_returned';
      // It is normal for a box to contain envelopes that were recorded before they were put in.
      return {
        good: wasRecorded && Boolean(box),
        word: wasRecorded ? T.recordedBefore : T.refused,
        advice: said(message, message),
      };
    }
  }

  async function sendQueuedScans(): Promise<void> {
    if (sending.value) return;

    sending.value = true;
    for (let scan = fields.waiting[0]; scan; scan = fields.waiting[0]) {
      const verdict = await submitScan(scan);
      playVerdict(verdict?.good ?? false);
      if (!verdict) break;

      fields.waiting.shift();
      verdicts.value = [{ ...scan, ...verdict }, ...verdicts.value.slice(0, MAX_HISTORY)];
    }
    sending.value = false;

    if (fields.waiting.length === 0) await onRecorded();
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
