/** What the registrar's page knows and does. Nothing of it is stored but the files that the person saves. */
import { computed, shallowReactive } from 'vue';
import { said, shown } from '../audit/said.ts';
import { same } from '../crypto/bytes.ts';
import { systemRandom } from '../crypto/random.ts';
import { readFile, saveFile } from '../guide/files.ts';
import { pause, runTask, task } from '../guide/task.ts';
import { readSavedJson, readSavedText } from '../guide/text.ts';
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
import { Trouble } from '../participants/trouble.ts';
import { openVault, sealVault, workOf } from '../participants/vault.ts';
import { T } from './words.ts';

interface State {
  voters: Voters;
  /** Whether the slips lead where the notice says. */
  isAnnounced: boolean;
  /** Whether the public page of their poll shows the meeting of the notice, which does not print the poll's id. */
  isSameMeeting: boolean;
  /** A new private list, encrypted. It counts once it was loaded from the disk. */
  fresh: Uint8Array;
  isSaved: boolean;
  chosen: Uint8Array;
  list: PrivateList;
  points: string;
  /** The slips by a newer list of voters. */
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

/** With `isMade` a list of voters is refused: it would begin a second set of credentials. */
export const takeFile = ([file]: readonly File[], isMade = false): Promise<void> =>
  runTask(async () => {
    if (!file) return;
    const bytes = await readFile(file);
    const readList = (): Voters => readVoters(readSavedJson(readSavedText(bytes)));
    if (state.list) state.renewed = renewSlips(state.list, readList());
    else if (state.fresh && !same(bytes, state.fresh)) throw new Trouble(T.notFresh);
    else if (workOf(bytes)) state.chosen = bytes;
    else if (isMade) throw new Trouble(T.noList);
    else state.voters = readList();
  });

export const hostOf = ({ weborigin }: Destination): string => weborigin.replace(/^https:\/\//, '');

/**
 * A slip that leads to a stranger's site gives the vote away, and only the notice can tell which site is the right one.
 */
export const compareNotice = (address: string): Promise<void> =>
  runTask(() => {
    if (!destination.value) return;
    const host = address
      .normalize('NFKC')
      .toLowerCase()
      .replace(/\s/g, '')
      .replace(/\u3002/g, '.');
    // On the notice a full stop follows the address.
    const pair = [host.replace(/^https?:\/\/|\/.*$|\.$/g, ''), hostOf(destination.value).toLowerCase()];
    state.isAnnounced = pair[0] === pair[1];
    if (state.isAnnounced) return;
    const [typed, listed] = pair.map(shown);
    throw new Trouble(
      said(
        `您输的是“${typed}”，文件里却是“${listed}”。如果没有输错，请不要做通知单，先告诉监督人。`,
        `You typed “${typed}”, but the file says “${listed}”. Unless you mistyped, make no slips, and tell the supervisor.`,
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

/** The points are computed from the list as it came back from the disk. */
export const savePoints = (): Promise<void> =>
  runTask(async () => {
    const { list } = state;
    if (!list) return;
    const points =
      state.points ??
      (await writePoints(list, (done) => {
        task.doing = said(`正在计算：${done} / ${list.slips.length}`, `Working: ${done} of ${list.slips.length}`);
        return pause();
      }));
    // The page may have been left meanwhile.
    if (state.list !== list) return;
    state.points = points;
    saveFile(points, 'points.json');
  });
