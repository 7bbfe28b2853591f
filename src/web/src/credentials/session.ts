/** The state and actions of the registrar's page. Nothing is stored except the files that the user saves. */
import { computed, shallowReactive } from 'vue';
import { shown } from '../audit/said.ts';
import { same } from '../crypto/bytes.ts';
import { systemRandom } from '../crypto/random.ts';
import { readFile, saveFile } from '../guide/files.ts';
import { pause, runTask, task } from '../guide/task.ts';
import { readSavedJson, readSavedText } from '../guide/text.ts';
import { bilingual } from '../i18n/text.ts';
import {
  makePrivateList,
  readPrivateList,
  readVoters,
  renewSlips,
  writePoints,
  type Destination,
  type PrivateList,
  type Slip,
  type Voters,
} from '../participants/registrar.ts';
import { ParticipantError } from '../participants/trouble.ts';
import { openVault, sealVault, readWorkFactor } from '../participants/vault.ts';
import { TEXTS } from './words.ts';

interface State {
  voters: Voters;
  /** Whether the slips link to the address on the meeting notice. */
  isAnnounced: boolean;
  /** Whether the user confirmed that the poll's public page matches the notice, which does not show the poll's ID. */
  isSameMeeting: boolean;
  /** A new encrypted private list. It is used only after the user has saved and reopened it. */
  fresh: Uint8Array;
  isSaved: boolean;
  chosen: Uint8Array;
  list: PrivateList;
  points: string;
  /** The slips, updated from a newer voter list. */
  renewed: readonly Slip[];
}

export const state = shallowReactive<Partial<State>>({});

export const destination = computed((): Destination | undefined => state.list ?? state.voters);

export const step = computed(() => {
  const { voters, isAnnounced, isSameMeeting, fresh, chosen, list } = state;
  if (destination.value && !isSameMeeting) return isAnnounced ? 'meeting' : 'notice';
  if (list) return fresh ? 'points' : 'print';
  if (chosen) return 'open';
  if (fresh) return 'keep';
  return voters ? 'passphrase' : 'start';
});

export function forgetAll(): void {
  for (const name of Object.keys(state)) delete state[name as keyof State];
}

/** Loads a chosen file. If credentials already exist, a voter list is rejected, because it would start a second set. */
export const takeFile = ([file]: readonly File[], hasCredentials = false): Promise<void> =>
  runTask(async () => {
    if (!file) return;

    const bytes = await readFile(file);
    const readList = (): Voters => readVoters(readSavedJson(readSavedText(bytes)));
    if (state.list) state.renewed = renewSlips(state.list, readList());
    else if (state.fresh && !same(bytes, state.fresh)) throw new ParticipantError(TEXTS.notFresh);
    else if (readWorkFactor(bytes)) state.chosen = bytes;
    else if (hasCredentials) throw new ParticipantError(TEXTS.noList);
    else state.voters = readList();
  });

export const hostOf = ({ weborigin }: Destination): string => weborigin.replace(/^https:\/\//, '');

/** Checks the slips' address against the posted notice, because a link to another site would leak the credential. */
export const compareNotice = (address: string): Promise<void> =>
  runTask(() => {
    if (!destination.value) return;

    const host = address
      .normalize('NFKC')
      .toLowerCase()
      .replace(/\s/g, '')
      .replace(/\u3002/g, '.');
    // On the notice a full stop follows the address.
    const hosts = [host.replace(/^https?:\/\/|\/.*$|\.$/g, ''), hostOf(destination.value).toLowerCase()];
    state.isAnnounced = hosts[0] === hosts[1];
    if (state.isAnnounced) return;

    const [typed, listed] = hosts.map(shown);
    throw new ParticipantError(
      bilingual(
        `您输的是“${typed}”，文件里却是“${listed}”。如果没有输错，请不要做通知单，先告诉监督人。`,
        `You entered “${typed}”, but the file says “${listed}”. If this is not a typing mistake, do not create any slips, and tell the supervisor.`,
      ),
    );
  });

export const makeCredentials = (passphrase: string): Promise<void> =>
  runTask(async () => {
    if (state.voters) state.fresh = await sealVault(makePrivateList(state.voters, systemRandom), passphrase);
  });

export function saveList(): void {
  if (state.fresh) saveFile(state.fresh, 'credentials.age');
  state.isSaved = true;
}

export const openList = (passphrase: string): Promise<void> =>
  runTask(async () => {
    if (state.chosen) state.list = await openVault(state.chosen, passphrase, readPrivateList);
  });

/** Saves the public credentials. They are computed from the reopened file, so they match what is on disk. */
export const savePoints = (): Promise<void> =>
  runTask(async () => {
    const { list } = state;
    if (!list) return;

    const points =
      state.points ??
      (await writePoints(list, (done) => {
        task.doing = bilingual(`正在计算：${done} / ${list.slips.length}`, `Working: ${done} of ${list.slips.length}`);
        return pause();
      }));

    // The user may have left the page in the meantime.
    if (state.list !== list) return;
    state.points = points;
    saveFile(points, 'points.json');
  });
