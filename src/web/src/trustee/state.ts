/**
 * The state of the trustee's page. The current step is never stored, so a new tab derives it from the key file and the
 * board.
 */
import { computed, shallowReactive } from 'vue';
import type { Bilingual } from '../i18n/text.ts';
import type { Place } from '../participants/custody.ts';
import { hasEnoughSignatures, type ToDecrypt } from '../participants/decrypt.ts';
import { isSingleFile } from '../verify/work/start.ts';
import { fileOf, isKeyMade, type Board } from './board.ts';
import type { Key, Progress } from './key.ts';
import { Link } from './link.ts';
import { useRecord } from './record.ts';
import type { STEPS } from './words.ts';

/** The API client. The offline page has none, because it exchanges messages as files. */
export const link = isSingleFile ? undefined : Link.take();

interface State {
  /** The board as received from the service or the chair. */
  receivedBoard: Board;
  /** The error from the last attempt to reach the service. */
  unreached: Bilingual;
  /** A new key file. It is used only after the trustee has saved and reopened it. */
  fresh: Uint8Array;
  /** The key file that was chosen, encrypted. */
  chosen: { readonly name: string; readonly bytes: Uint8Array };
  key: Key;
  progress: Progress;
  /** The certificates' digest that the trustees have compared. */
  compared: string;
  /** The verified record with all known signatures, and this trustee's number in it. */
  count: ToDecrypt & { readonly owner: number };
  /** Name of the key file with the lock, once it was saved. */
  lockedFile: string;
  signature: string;
  share: string;
}

export const state = shallowReactive<{ [Name in keyof State]?: State[Name] | undefined }>({});

/** Messages received as separate files, keyed by their standard file names. */
export const looseMessages = shallowReactive(new Map<string, string>());

export const board = computed((): Board | undefined => {
  const { receivedBoard } = state;
  const trustees = receivedBoard?.trustees.map((trustee) => ({
    ...trustee,
    messages: trustee.messages.map((sent, at) => looseMessages.get(fileOf(at + 1, trustee.member)) ?? sent),
  }));
  return receivedBoard && trustees && { ...receivedBoard, trustees };
});

export const me = computed(() => board.value?.trustees.find(({ place }) => place === board.value?.place));

/** This trustee's position in the joint key, according to the board. */
export const ownPlace = computed((): Place | undefined => {
  if (!board.value || !me.value?.member) return undefined;
  return {
    index: me.value.member,
    members: board.value.trustees.filter(({ member }) => member).length,
    threshold: board.value.threshold,
  };
});

/** This trustee's messages that are not on the board yet. */
export const unsent = computed(() =>
  (state.progress?.messages ?? []).flatMap((text, at) => (me.value?.messages[at] ? [] : [{ round: at + 1, text }])),
);

export const record = useRecord(() => state.receivedBoard?.poll ?? '');

export type Step = keyof typeof STEPS;

export const isCounting = computed(
  () => ['signing', 'decrypting'].includes(state.receivedBoard?.stage ?? '') || record.state.step !== 'start',
);

function findStepWithoutKey(): Step {
  if (state.fresh) return 'keep';
  if (state.chosen || isCounting.value) return 'open';
  if (!board.value) return 'start';
  if (!me.value?.messages[0]) return 'promise';
  return link && isKeyMade(board.value) ? 'ready' : 'open';
}

function findCountingStep(): Step {
  const { count } = state;
  if (!count) return 'check';
  if (hasEnoughSignatures(count)) return 'decrypt';
  return count.signatures.some(({ owner }) => owner === count.owner) ? 'signed' : 'sign';
}

export const step = computed((): Step => {
  const { receivedBoard, key, progress, share } = state;
  if (receivedBoard?.stage === 'cancelled') return 'cancelled';
  if (share || me.value?.shared || receivedBoard?.stage === 'opening' || receivedBoard?.stage === 'counted')
    return 'done';
  if (!key) return findStepWithoutKey();
  if (link && unsent.value.length > 0) return 'rounds';
  if (!progress?.item) return progress?.certificates && progress.messages.length === 1 ? 'compare' : 'rounds';
  return isCounting.value ? findCountingStep() : 'ready';
});
