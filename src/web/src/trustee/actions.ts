/** The trustee's actions, and the steps that run automatically when new data arrives. */
import { watch } from 'vue';
import { shown } from '../audit/said.ts';
import { same } from '../crypto/bytes.ts';
import { systemRandom } from '../crypto/random.ts';
import { saveFile } from '../guide/files.ts';
import { runTask, task } from '../guide/task.ts';
import { t } from '../i18n/index.ts';
import { isPlace, makeCustody, writeCustody } from '../participants/custody.ts';
import { addSignature } from '../participants/decrypt.ts';
import { otherMessage } from '../participants/seat.ts';
import { FalseMessageError, ParticipantError } from '../participants/trouble.ts';
import { sealVault } from '../participants/vault.ts';
import { fileOf, type Colleague } from './board.ts';
import { plainBoard, recognizeFile } from './inbox.ts';
import { Key } from './key.ts';
import { guardMemory, reportInterruption } from './low-memory.ts';
import { board, isCounting, link, looseMessages, me, ownPlace, record, state, step, unsent } from './state.ts';
import { describeInvalidMessage, KEY_FILES, TROUBLES } from './words.ts';

/** How long a finished key stays open while the trustee waits for the count. */
const IDLE_TIMEOUT_MS = 15 * 60_000;

/** Signatures received as separate files. Maps each file's content to its name. */
const looseSignatures = new Map<string, string>();

/** The passphrase of a new key, kept only until its saved file has been opened. */
let newPassphrase: string | undefined;

/** How many trailing characters of the poll's title go into a file name, which must not exceed 255 bytes. */
const TITLE_IN_NAME = 30;

/** Names the key file after the poll, because a trustee may serve in several. */
export function keyFileName(version: keyof typeof KEY_FILES): string {
  const title = [...(board.value?.title ?? '').replace(/[^\p{L}\p{N}]/gu, '')].slice(-TITLE_IN_NAME).join('');
  return `${[t(KEY_FILES[version]), me.value?.name, title].filter(Boolean).join('-')}.key`;
}

const findMember = (number: number): Colleague | undefined =>
  board.value?.trustees.find(({ member }) => member === number);

function checkOwner(key: Key): void {
  const first = me.value?.messages[0];
  if (JSON.stringify(key.place) !== JSON.stringify(ownPlace.value)) throw new ParticipantError(TROUBLES.otherPlace);
  if (first && !key.wrote(first)) throw otherMessage(1);
  if (!first && (link ? key.wasUsed : state.receivedBoard?.poll && key.isLocked))
    throw new ParticipantError(TROUBLES.used);
}

async function advanceCeremony(key: Key): Promise<void> {
  // Clear the progress first, so that no step can continue if a check fails.
  state.progress = undefined;
  checkOwner(key);

  try {
    state.progress = key.advance(
      (round, member) => findMember(member)?.messages[round - 1] || undefined,
      state.compared,
    );
  } catch (error) {
    throw error instanceof FalseMessageError
      ? new ParticipantError(describeInvalidMessage(findMember(error.member)?.name ?? '', error.said))
      : error;
  }

  for (const { round, text } of unsent.value) await link?.sendMessage(round, text);
}

function gatherSignatures(key: Key): void {
  state.count = undefined;
  let request = record.checked.value;
  if (!request || !state.progress?.item) return;

  const owner = key.ownerIn(request);
  for (const { name, signature } of board.value?.trustees ?? [])
    if (signature) request = addSignature(request, name, signature);
  for (const [text, name] of [...looseSignatures]) {
    // An invalid file is reported once and dropped, so that it does not block the correct one.
    looseSignatures.delete(text);
    request = addSignature(request, name, text);
    looseSignatures.set(text, name);
  }

  state.count = { ...request, owner };
}

async function downloadRecord(): Promise<void> {
  const from = link;
  if (from) await guardMemory(() => record.fetch(from));
}

/** Checks everything received so far and sends any replies. It is safe to call repeatedly. */
async function catchUp(): Promise<void> {
  const { key } = state;
  if (!key) return;

  await advanceCeremony(key);
  if (link && unsent.value.length > 0) {
    state.receivedBoard = await link.fetchBoard();
    await advanceCeremony(key);
  }

  const needsRecord = isCounting.value && step.value === 'check' && record.state.step === 'start';
  if (needsRecord) await downloadRecord();
  gatherSignatures(key);

  // The signature has locked the key to this record, so there is nothing left to decide.
  if (link && state.signature && step.value === 'decrypt') await submit('share');
}

/** Runs an action, followed by any automatic steps that it enables. */
const act = (work: () => void | Promise<void>): Promise<void> =>
  runTask(async () => {
    await work();
    await catchUp();
  });

export const tryAgain = (): Promise<void> =>
  act(async () => {
    if (link) state.receivedBoard = await link.fetchBoard();
  });

export const makeKey = (passphrase: string): Promise<void> =>
  runTask(async () => {
    if (ownPlace.value && !isPlace(ownPlace.value)) throw new ParticipantError(TROUBLES.shape);

    const custody = makeCustody(me.value?.name ?? '', ownPlace.value, systemRandom);
    state.fresh = await guardMemory(() => sealVault(writeCustody(custody), passphrase));
    newPassphrase = passphrase;
  });

export const discardNewKey = (): Promise<void> =>
  runTask(() => {
    state.fresh = undefined;
    state.chosen = undefined;
    newPassphrase = undefined;
  });

export function chooseKey(name: string, bytes: Uint8Array): void {
  // Otherwise the paper copy would back up a different key from the one in use.
  if (state.fresh && !same(bytes, state.fresh)) throw new ParticipantError(TROUBLES.notFresh);

  closeKey();
  // It may be another trustee's turn at the same computer.
  if (state.signature) looseSignatures.delete(state.signature);
  state.compared = undefined;
  state.signature = undefined;
  state.lockedFile = undefined;
  state.chosen = { name: shown(name), bytes };
}

async function openChosenKey(passphrase: string): Promise<void> {
  const { chosen } = state;
  if (!chosen) return;

  const key = await guardMemory(() => Key.open(chosen.bytes, passphrase));
  if (!state.receivedBoard?.poll) state.receivedBoard = plainBoard(key.name, key.place);
  checkOwner(key);

  state.key = key;
  state.fresh = undefined;
  newPassphrase = undefined;
}

export const openKey = (passphrase: string): Promise<void> => act(() => openChosenKey(passphrase));

export function closeKey(): void {
  state.key = undefined;
  state.chosen = undefined;
  state.progress = undefined;
  state.count = undefined;
}

export const saveKey = (): Promise<void> =>
  runTask(async () => {
    const { key } = state;
    if (key)
      saveFile(
        await guardMemory(() => key.seal()),
        keyFileName(key.isLocked ? 'locked' : state.progress?.item ? 'made' : 'first'),
      );
  });

export const confirmCertificates = (digest: string): Promise<void> => act(() => void (state.compared = digest));

export const fetchRecord = (): Promise<void> => act(downloadRecord);

/**
 * Loads any files that a trustee receives. Online, only keys and checkpoints are accepted, since the service supplies
 * the rest.
 */
export const takeFiles = (files: readonly File[]): Promise<void> =>
  act(async () => {
    const all = await Promise.all(files.map(async (file) => ({ file, ...(await recognizeFile(file)) })));
    if (link && all.some(({ kind }) => kind !== 'key' && kind !== 'checkpoint'))
      throw new ParticipantError(TROUBLES.notNeeded);

    state.count = undefined;
    for (const received of all) {
      if (received.kind === 'key') chooseKey(received.file.name, received.bytes);
      if (received.kind === 'board') state.receivedBoard = received.board;
      if (received.kind === 'message') looseMessages.set(fileOf(received.round, received.member), received.text);
      if (received.kind === 'signature') looseSignatures.set(received.text, shown(received.file.name));
      if (received.kind === 'record') await record.check(received.file);
    }
    if (state.fresh && newPassphrase) await openChosenKey(newPassphrase);

    const checkpoints = all.flatMap((received) =>
      received.kind === 'checkpoint' ? [new File([received.text], received.file.name)] : [],
    );
    if (checkpoints.length > 0) await record.hold(checkpoints);
  });

function saveLockedKey(file: Uint8Array): void {
  state.lockedFile = keyFileName('locked');
  saveFile(file, state.lockedFile);
}

async function submit(kind: 'signature' | 'share'): Promise<void> {
  const { key, count } = state;
  if (!key || !count) return;

  const text = await guardMemory(() =>
    kind === 'signature' ? key.sign(count, saveLockedKey) : key.decrypt(count, saveLockedKey),
  );
  await link?.sendPart(kind, text);
  state[kind] = text;
  if (link) state.receivedBoard = await link.fetchBoard();
  else if (kind === 'signature') looseSignatures.set(text, key.name);
}

/** Signs or decrypts the statement that is on the screen. */
export function handIn(kind: 'signature' | 'share'): Promise<void> {
  const seen = state.count?.statement;
  return act(async () => {
    if (state.count?.statement === seen) await submit(kind);
  });
}

/** Polls the service until the vote is counted or cancelled. */
async function pollService(): Promise<void> {
  if (!link) return;
  try {
    const before = state.receivedBoard;
    const receivedBoard = task.doing ? before : await link.fetchBoard();
    state.unreached = undefined;

    // A slow response may be older than the data that an action has fetched in the meantime.
    const isNew =
      !task.doing && state.receivedBoard === before && JSON.stringify(receivedBoard) !== JSON.stringify(before);
    if (isNew) state.receivedBoard = receivedBoard;
    if (isNew && state.key) await runTask(catchUp);
  } catch (error) {
    if (!(error instanceof ParticipantError)) throw error;
    state.unreached = error.said;
  }

  if (!['counted', 'cancelled'].includes(state.receivedBoard?.stage ?? ''))
    setTimeout(() => void pollService(), link.pollIntervalMs);
}

export function begin(): void {
  reportInterruption();

  let idle = 0;
  watch(step, (now) => {
    clearTimeout(idle);
    if (now === 'ready') idle = window.setTimeout(closeKey, IDLE_TIMEOUT_MS);
    if (now === 'done' || now === 'cancelled') closeKey();
  });

  // The browser may keep the page in its back/forward cache, so clear the secrets.
  addEventListener('pagehide', () => {
    closeKey();
    newPassphrase = undefined;
  });
  void pollService();
}
