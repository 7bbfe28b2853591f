/** Queues scanned serials and sends each exactly once, because a scanner is faster than the network. */
import { computed, ref, shallowRef, watch } from 'vue';
import { randomKey } from '../../base/form.ts';
import { asRefused } from '../../base/query.ts';
import type { Bilingual } from '../../i18n/text.ts';
import { api, isClockDoubted } from '../client.ts';
import { useDraft } from '../draft.ts';
import type { PollPath } from '../parts/place.ts';
import { session } from '../session.ts';
import { SURPLUS } from './scan-words.ts';
import { playVerdict } from './sound.ts';
import { explainRefusal, toVerdict, type Condition, type Verdict } from './verdicts.ts';

interface Scan {
  readonly serial: string;
  readonly envelope: Condition;
  /** The sealed box that held the envelope. Set only after voting has ended. */
  readonly box?: string;
  /** The idempotency key, which is reused when the scan is retried. */
  readonly key: string;
}

/** A scan that was refused because its box had reached its number. */
export interface Surplus extends Scan {
  readonly flat: Bilingual | undefined;
}

interface Listener {
  /** Called whenever the queue has been emptied. */
  readonly onRecorded: () => void;
  /** Called with the condition of the newest scan, if that was refused. */
  readonly onRefused: (condition: Condition) => void;
}

/** How many earlier scan results stay on the screen. */
const MAX_HISTORY = 50;

export function useScans(path: PollPath, { onRecorded, onRefused }: Listener) {
  const { fields } = useDraft<{ waiting: Scan[]; surplus: Surplus[] }>(`scans/${path.poll}/${session.me?.id}`, {
    waiting: [],
    surplus: [],
  });
  const verdicts = shallowRef<readonly (Verdict & { key: string; envelope: Condition })[]>([]);
  const sending = ref(false);

  function show(verdict: Verdict, envelope: Condition = 'sound'): void {
    playVerdict(verdict.isRoutine === true);
    verdicts.value = [{ ...verdict, envelope, key: randomKey() }, ...verdicts.value.slice(0, MAX_HISTORY)];
  }

  /** Submits a scan. Returns `undefined` after a temporary failure, so that the scan can be retried. */
  async function submitScan(scan: Scan): Promise<Verdict | undefined> {
    const { serial, envelope, box, key } = scan;
    const params = { path, header: { 'Idempotency-Key': key } };
    fields.surplus = fields.surplus.filter((held) => held.serial !== serial);

    try {
      const received = await api.POST('/api/v1/communities/{community}/polls/{poll}/papers/return', {
        params,
        body: { serial, envelope, ...(box && { box }) },
      });
      return toVerdict(serial, envelope, received);
    } catch (reason) {
      const refusal = asRefused(reason);
      if (refusal.code === 'offline' || refusal.status === 429 || refusal.status >= 500) return undefined;

      const verdict = await explainRefusal(path, serial, refusal);
      if (refusal.code !== 'box_empty') return verdict;

      fields.surplus.push({ ...scan, flat: verdict.flat });
      return { ...verdict, advice: SURPLUS.full(box ?? '') };
    }
  }

  async function sendQueuedScans(): Promise<void> {
    if (sending.value) return;

    sending.value = true;
    for (let scan = fields.waiting[0]; scan; scan = fields.waiting[0]) {
      const verdict = await submitScan(scan);
      if (!verdict) {
        playVerdict(false);
        break;
      }

      fields.waiting.shift();
      show(verdict, scan.envelope);
      if (verdict.isRefused && fields.waiting.length === 0) onRefused(scan.envelope);
    }
    sending.value = false;

    if (fields.waiting.length === 0) onRecorded();
  }

  function add(scan: Omit<Scan, 'key'>): void {
    fields.waiting.push({ ...scan, key: randomKey() });
    void sendQueuedScans();
  }

  watch(isClockDoubted, (isDoubted) => isDoubted || sendQueuedScans());

  return {
    verdicts,
    sending,
    /** Serials that could not be sent. */
    unsent: computed(() => (sending.value ? [] : fields.waiting.map(({ serial }) => serial))),
    surplus: computed(() => fields.surplus),
    takeSurplus: (): Surplus[] => fields.surplus.splice(0),
    sendQueuedScans,
    show,
    add,
  };
}
