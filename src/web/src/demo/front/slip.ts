/** The slip on the front page. It is watched, because the visitor may vote with it on another device. */
import { computed, onBeforeUnmount, ref, shallowRef, watch, type ComputedRef, type Ref } from 'vue';
import { remember, remembered } from '../../base/memory.ts';
import { service } from '../../base/service.ts';
import { action } from '../action.ts';
import { isSlipUnused, refreshProgress, takeSlip, tour, type Slip } from '../tour.ts';

const VOTED_KEY = 'yepiao.demo.voted';
const POLL_INTERVAL_MS = 2000;

/** The demo hands out a different slip each time, so the tab keeps its own until it is used. */
async function loadSlip(poll: string): Promise<Slip> {
  const key = `yepiao.demo.slip.${poll}`;
  const saved = JSON.parse(remembered(key) ?? 'null') as Slip | null;
  if (saved && (await isSlipUnused(saved))) return saved;

  const slip = await takeSlip();
  remember(key, JSON.stringify(slip));
  return slip;
}

export function useSlip(): { slip: Ref<Slip | undefined>; hasVoted: ComputedRef<boolean> } {
  const slip = shallowRef<Slip>();
  const votedPoll = ref(remembered(VOTED_KEY));
  const openPoll = computed(() => (tour.progress?.stage === 'voting' ? tour.progress.poll : undefined));

  async function replaceSlip(): Promise<void> {
    slip.value = undefined;
    // If no slip is left, the button that starts the vote says so.
    if (openPoll.value) slip.value = await loadSlip(openPoll.value).catch(() => undefined);
  }

  async function check(): Promise<void> {
    if (document.hidden || action.waiting) return;
    await refreshProgress();

    const poll = openPoll.value;
    if (!poll || !slip.value || (await isSlipUnused(slip.value))) return;

    votedPoll.value = poll;
    remember(VOTED_KEY, poll);
    await replaceSlip();
  }

  watch(openPoll, replaceSlip, { immediate: true });
  // A failed check is simply repeated.
  const timer = setInterval(() => void check().catch(() => undefined), POLL_INTERVAL_MS);
  onBeforeUnmount(() => clearInterval(timer));

  const hasVoted = computed(() => service.ballot !== '' || votedPoll.value === tour.progress?.poll);

  return { slip, hasVoted };
}
