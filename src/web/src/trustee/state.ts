/**
 * What the trustee's page knows, and the step that follows from it. No step is stored: a new tab finds its own from key
 * file and board.
 */
import { computed, shallowReactive } from 'vue';
import type { Said } from '../audit/said.ts';
import type { Place } from '../participants/custody.ts';
import { isSignedEnough, type ToDecrypt } from '../participants/decrypt.ts';
import { isSingleFile } from '../verify/work/start.ts';
import { fileOf, isKeyMade, type Board } from './board.ts';
import type { Key, Progress } from './key.ts';
import { Link } from './link.ts';
import { useRecord } from './record.ts';

/** None in the page that is one file: there messages come and go as files. */
export const link = isSingleFile ? undefined : Link.take();

interface State {
  /** The board as the service or the chair told it. */
  told: Board;
  /** Why the service was not reached at the last look. */
  unreached: Said;
  /** A new key file. It counts once it was loaded from the disk. */
  fresh: Uint8Array;
  /** The key file that was chosen, encrypted. */
  chosen: { readonly name: string; readonly bytes: Uint8Array };
  key: Key;
  progress: Progress;
  /** The digest of the certificates that was compared by telephone. */
  compared: string;
  /** The checked record with all signatures that are known, and the own number in it. */
  count: ToDecrypt & { readonly owner: number };
  /** Name of the key file with the lock, once it was saved. */
  lockedFile: string;
  signature: string;
  share: string;
}

export const state = shallowReactive<{ [Name in keyof State]?: State[Name] | undefined }>({});

/** Messages that came as single files, by the program's names for them. */
export const looseMessages = shallowReactive(new Map<string, string>());

export const board = computed((): Board | undefined => {
  const { told } = state;
  const trustees = told?.trustees.map((own) => ({
    ...own,
    messages: own.messages.map((sent, at) => looseMessages.get(fileOf(at + 1, own.member)) ?? sent),
  }));
  return told && trustees && { ...told, trustees };
});

export const me = computed(() => board.value?.trustees.find(({ place }) => place === board.value?.place));

/** The own place in the joint key, by the board. */
export const ownPlace = computed((): Place | undefined => {
  if (!board.value || !me.value?.member) return undefined;
  return {
    index: me.value.member,
    members: board.value.trustees.filter(({ member }) => member).length,
    threshold: board.value.threshold,
  };
});

/** The own messages that the board does not have. */
export const unsent = computed(() =>
  (state.progress?.messages ?? []).flatMap((text, at) => (me.value?.messages[at] ? [] : [{ round: at + 1, text }])),
);

export const record = useRecord(() => state.told?.poll ?? '');

export type Step =
  | 'start'
  | 'promise'
  | 'keep'
  | 'open'
  | 'rounds'
  | 'compare'
  | 'ready'
  | 'check'
  | 'sign'
  | 'signed'
  | 'decrypt'
  | 'done'
  | 'cancelled';

export const isCounting = computed(
  () => ['signing', 'decrypting'].includes(state.told?.stage ?? '') || record.state.step !== 'start',
);

function stepWithoutKey(): Step {
  if (state.fresh) return 'keep';
  if (state.chosen || isCounting.value) return 'open';
  if (!board.value) return 'start';
  if (!me.value?.messages[0]) return 'promise';
  return link && isKeyMade(board.value) ? 'ready' : 'open';
}

function stepOfCount(): Step {
  const { count } = state;
  if (!count) return 'check';
  if (isSignedEnough(count)) return 'decrypt';
  return count.signatures.some(({ owner }) => owner === count.owner) ? 'signed' : 'sign';
}

export const step = computed((): Step => {
  const { told, key, progress, share } = state;
  if (told?.stage === 'cancelled') return 'cancelled';
  if (share || me.value?.shared || told?.stage === 'opening' || told?.stage === 'counted') return 'done';
  if (!key) return stepWithoutKey();
  if (link && unsent.value.length > 0) return 'rounds';
  if (!progress?.item) return progress?.certificates && progress.messages.length === 1 ? 'compare' : 'rounds';
  return isCounting.value ? stepOfCount() : 'ready';
});
