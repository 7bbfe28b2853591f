/** What a trustee does, and what the page does for them whenever something new has come. */
import { watch } from 'vue';
import { shown } from '../audit/said.ts';
import { say } from '../base/lang.ts';
import { same } from '../crypto/bytes.ts';
import { systemRandom } from '../crypto/random.ts';
import { saveFile } from '../guide/files.ts';
import { runTask, task } from '../guide/task.ts';
import { isPlace, makeCustody, writeCustody } from '../participants/custody.ts';
import { addSignature } from '../participants/decrypt.ts';
import { otherMessage } from '../participants/seat.ts';
import { FalseMessage, Trouble } from '../participants/trouble.ts';
import { sealVault } from '../participants/vault.ts';
import { fileOf, type Colleague } from './board.ts';
import { plainBoard, recognizeFile } from './inbox.ts';
import { Key } from './key.ts';
import { guardMemory, reportInterruption } from './low-memory.ts';
import { board, isCounting, link, looseMessages, me, ownPlace, record, state, step, unsent } from './state.ts';
import { falseMessage, KEY_FILES, TROUBLES } from './words.ts';

/** Milliseconds for which a key stays open when there is nothing to do with it until the count. */
const IDLE = 15 * 60_000;

/** Signatures that came as single files: the file's name by its text. */
const looseSignatures = new Map<string, string>();

/** The passphrase of a new key, kept only until its saved file has been opened. */
let newPassphrase: string | undefined;

/** The end of the poll's title, in characters: with it a file's name stays within the 255 bytes that disks allow. */
const TITLE_IN_NAME = 30;

/** The name tells the poll, because a trustee may serve in several. */
export function keyFileName(version: keyof typeof KEY_FILES): string {
  const title = [...(board.value?.title ?? '').replace(/[^\p{L}\p{N}]/gu, '')].slice(-TITLE_IN_NAME).join('');
  return `${[say(KEY_FILES[version]), me.value?.name, title].filter(Boolean).join('-')}.key`;
}

const memberNumbered = (number: number): Colleague | undefined =>
  board.value?.trustees.find(({ member }) => member === number);

function checkOwner(key: Key): void {
  const first = me.value?.messages[0];
  if (JSON.stringify(key.place) !== JSON.stringify(ownPlace.value)) throw new Trouble(TROUBLES.otherPlace);
  if (first && !key.wrote(first)) throw otherMessage(1);
  if (!first && (link ? key.wasUsed : state.told?.poll && key.isLocked)) throw new Trouble(TROUBLES.used);
}

async function advanceCeremony(key: Key): Promise<void> {
  // Unknown until all is checked, so that no step goes on after a fault.
  state.progress = undefined;
  checkOwner(key);
  try {
    state.progress = key.advance(
      (round, member) => memberNumbered(member)?.messages[round - 1] || undefined,
      state.compared,
    );
  } catch (error) {
    throw error instanceof FalseMessage
      ? new Trouble(falseMessage(memberNumbered(error.member)?.name ?? '', error.said))
      : error;
  }
  for (const { round, text } of unsent.value) await link?.sendMessage(round, text);
}

function gatherSignatures(key: Key): void {
  state.count = undefined;
  let what = record.checked.value;
  if (!what || !state.progress?.item) return;
  const owner = key.ownerIn(what);
  for (const { name, signature } of board.value?.trustees ?? [])
    if (signature) what = addSignature(what, name, signature);
  for (const [text, name] of [...looseSignatures]) {
    // A wrong file is refused once, and does not stand in the way of the right one.
    looseSignatures.delete(text);
    what = addSignature(what, name, text);
    looseSignatures.set(text, name);
  }
  state.count = { ...what, owner };
}

/** Checks everything that has come, and sends what follows from it. Doing it again does no harm. */
async function catchUp(): Promise<void> {
  const { key } = state;
  if (!key) return;
  await advanceCeremony(key);
  if (link && unsent.value.length > 0) {
    state.told = await link.look();
    await advanceCeremony(key);
  }

  const needsRecord = isCounting.value && step.value === 'check' && record.state.step === 'start';
  if (link && needsRecord) await guardMemory(() => record.fetch());
  gatherSignatures(key);

  // The signature has locked the key to this record, so there is nothing left to decide.
  if (link && state.signature && step.value === 'decrypt') await submit('share');
}

/** Does something, and then all that follows from it. */
const act = (work: () => void | Promise<void>): Promise<void> =>
  runTask(async () => {
    await work();
    await catchUp();
  });

export const tryAgain = (): Promise<void> =>
  act(async () => {
    if (link) state.told = await link.look();
  });

export const makeKey = (passphrase: string): Promise<void> =>
  runTask(async () => {
    if (ownPlace.value && !isPlace(ownPlace.value)) throw new Trouble(TROUBLES.shape);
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
  // Else the paper would be the copy of another key than the one that counts.
  if (state.fresh && !same(bytes, state.fresh)) throw new Trouble(TROUBLES.notFresh);
  closeKey();
  // It may be another trustee's turn at the same computer.
  if (state.signature) looseSignatures.delete(state.signature);
  state.compared = state.signature = state.lockedFile = undefined;
  state.chosen = { name: shown(name), bytes };
}

async function openChosenKey(passphrase: string): Promise<void> {
  const { chosen } = state;
  if (!chosen) return;

  const key = await guardMemory(() => Key.open(chosen.bytes, passphrase));
  if (!state.told?.poll) state.told = plainBoard(key.name, key.place);
  checkOwner(key);

  state.key = key;
  state.fresh = undefined;
  newPassphrase = undefined;
}

export const openKey = (passphrase: string): Promise<void> => act(() => openChosenKey(passphrase));

export function closeKey(): void {
  state.key = state.chosen = state.progress = state.count = undefined;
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

export const fetchRecord = (): Promise<void> => act(() => guardMemory(() => record.fetch()));

/**
 * Takes files of any kind that a trustee may be given. With a link, all but key and checkpoints comes from the service.
 */
export const takeFiles = (files: readonly File[]): Promise<void> =>
  act(async () => {
    const all = await Promise.all(files.map(async (file) => ({ file, ...(await recognizeFile(file)) })));
    if (link && all.some(({ kind }) => kind !== 'key' && kind !== 'checkpoint')) throw new Trouble(TROUBLES.notNeeded);
    state.count = undefined;
    for (const own of all) {
      if (own.kind === 'key') chooseKey(own.file.name, own.bytes);
      if (own.kind === 'board') state.told = own.board;
      if (own.kind === 'message') looseMessages.set(fileOf(own.round, own.member), own.text);
      if (own.kind === 'signature') looseSignatures.set(own.text, shown(own.file.name));
      if (own.kind === 'record') await record.check(own.file);
    }
    if (state.fresh && newPassphrase) await openChosenKey(newPassphrase);

    const checkpoints = all.flatMap((own) => (own.kind === 'checkpoint' ? [new File([own.text], own.file.name)] : []));
    if (checkpoints.length > 0) await record.hold(checkpoints);
  });

function keepLocked(file: Uint8Array): void {
  state.lockedFile = keyFileName('locked');
  saveFile(file, state.lockedFile);
}

async function submit(kind: 'signature' | 'share'): Promise<void> {
  const { key, count } = state;
  if (!key || !count) return;

  const text = await guardMemory(() =>
    kind === 'signature' ? key.sign(count, keepLocked) : key.decrypt(count, keepLocked),
  );
  await link?.sendPart(kind, text);
  state[kind] = text;
  if (link) state.told = await link.look();
  else if (kind === 'signature') looseSignatures.set(text, key.name);
}

/** Signs or decrypts the statement that is on the screen. */
export function handIn(kind: 'signature' | 'share'): Promise<void> {
  const seen = state.count?.statement;
  return act(async () => {
    if (state.count?.statement === seen) await submit(kind);
  });
}

/** Looks at the service again and again, until the poll is over. */
async function follow(): Promise<void> {
  if (!link) return;
  try {
    const before = state.told;
    const told = task.doing ? before : await link.look();
    state.unreached = undefined;
    // A slow answer may be older than what a step has learnt meanwhile.
    const isNew = !task.doing && state.told === before && JSON.stringify(told) !== JSON.stringify(before);
    if (isNew) state.told = told;
    if (isNew && state.key) await runTask(catchUp);
  } catch (error) {
    if (!(error instanceof Trouble)) throw error;
    state.unreached = error.said;
  }
  if (!['counted', 'cancelled'].includes(state.told?.stage ?? '')) setTimeout(() => void follow(), link.rest);
}

export function begin(): void {
  reportInterruption();

  let idle = 0;
  watch(step, (now) => {
    clearTimeout(idle);
    if (now === 'ready') idle = window.setTimeout(closeKey, IDLE);
    if (now === 'done' || now === 'cancelled') closeKey();
  });
  // The browser may keep a page that was left, for its button "back".
  addEventListener('pagehide', () => {
    closeKey();
    newPassphrase = undefined;
  });
  void follow();
}
