/**
 * Sends scanned serials one after another. A scanner is faster than the network, and no scan may be lost or sent as
 * two.
 */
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
  /** Missing for a paper that is handed to its owner. */
  readonly envelope?: Schema<'EnvelopeSeen'>;
  /** After the voting: the sealed box in which the envelope lay. */
  readonly box?: string;
  /** Stays the same when a scan is sent again after a lost answer. */
  readonly key: string;
}

export interface Verdict {
  readonly good: boolean;
  readonly word: Said;
  /** Missing if the paper was not found. */
  readonly flat?: Said;
  readonly advice?: Said;
}

/** Verdicts that stay on the screen. */
const SHOWN = 50;

/** `findOnlyBox` reads the boxes anew, and names the confirmed one if there is just one. */
export function useScans(
  path: { community: string; poll: string },
  recorded: () => Promise<void>,
  findOnlyBox?: () => Promise<string | undefined>,
) {
  const { fields } = useDraft<{ waiting: Scan[] }>(`scans/${path.poll}/${session.me?.id}`, { waiting: [] });
  const verdicts = shallowRef<readonly (Scan & Verdict)[]>([]);
  const sending = ref(false);

  /** `undefined` if the service did not decide. */
  async function judge({ serial, envelope, box, key }: Scan): Promise<Verdict | undefined> {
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
      // The service offers a new paper for these faults, but a box is only emptied after voting has ended.
      if (box && fate === 'void' && ['unsigned', 'torn', 'spoiled'].includes(envelope))
        return { good: false, word: STATES[fate], flat: room(address), advice: T.voidAfterClose };

      return { good: fate === 'valid', word: STATES[fate], flat: room(address), advice };
    } catch (reason) {
      const { code, status, message } = asRefused(reason);
      if (code === 'offline' || status === 429 || status >= 500) return undefined;
      // The second teller may have confirmed the box since this page read it.
      const onlyBox = code === 'enter_by_two' && !box && envelope ? await findOnlyBox?.() : undefined;
      if (onlyBox && envelope) return judge({ serial, envelope, box: onlyBox, key: `${key}-box` });
      // The service's words cover the count sheet too, and whoever printed the papers often means to hand this one out.
      if (code === 'paper_same_hand' && envelope) return { good: false, word: T.refused, advice: T.sameHand };
      const wasRecorded = code === 'paper_returned';
      // A box also holds the envelopes that were recorded before they went in.
      return {
        good: wasRecorded && Boolean(box),
        word: wasRecorded ? T.recordedBefore : T.refused,
        advice: said(message, message),
      };
    }
  }

  async function sendWaiting(): Promise<void> {
    if (sending.value) return;
    sending.value = true;
    for (let scan = fields.waiting[0]; scan; scan = fields.waiting[0]) {
      const verdict = await judge(scan);
      playVerdict(verdict?.good ?? false);
      if (!verdict) break;
      fields.waiting.shift();
      verdicts.value = [{ ...scan, ...verdict }, ...verdicts.value.slice(0, SHOWN)];
    }
    sending.value = false;
    if (fields.waiting.length === 0) await recorded();
  }

  watch(isClockDoubted, (isDoubted) => isDoubted || sendWaiting());

  return {
    verdicts,
    /** Serials that could not be sent. */
    stuck: computed(() => (sending.value ? [] : fields.waiting.map(({ serial }) => serial))),
    sendWaiting,
    add: (scan: Omit<Scan, 'key'>): void => {
      fields.waiting.push({ ...scan, key: randomKey() });
      void sendWaiting();
    },
  };
}
