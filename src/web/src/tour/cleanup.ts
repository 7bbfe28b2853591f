/**
 * Removes what a tour has left in the browser, because identities and drafts may hold a real owner's name. A real
 * service may use the same origin at other times, so shared storage loses only what belongs to the tour.
 */
import { readFromDevice, saveOnDevice } from '../base/device-memory.ts';
import { parseStored, remember, remembered } from '../base/memory.ts';
import { deleteTourPhotos } from '../base/photo-store.ts';

interface Run {
  readonly id: string;
  /** The IDs of the run's community and poll, which the names of its saved items contain. */
  readonly scopes: readonly string[];
}

const RUN_KEY = 'yepiao.tour.run';
/** The reader's language and text size belong to no tour. */
const SETTINGS = /^yepiao\.(?:lang|large)$/;

function forgetInTab(): void {
  try {
    const keys = Object.keys(sessionStorage).filter((key) => !SETTINGS.test(key));
    for (const key of keys) sessionStorage.removeItem(key);
  } catch {
    // Storage is forbidden, so it holds nothing.
  }
}

/** The last run that any tab of this browser has seen. */
const loadRun = (): Run | undefined => parseStored<Run>(readFromDevice(RUN_KEY));

async function forgetInBrowser(scopes: Run['scopes']): Promise<void> {
  const keys = Object.keys(localStorage).filter((key) => scopes.some((scope) => key.includes(scope)));
  for (const key of keys) localStorage.removeItem(key);

  await deleteTourPhotos();
  // This comes last, so that the next page finishes a cleanup that was interrupted by leaving this one.
  localStorage.removeItem(RUN_KEY);
}

export async function forgetTour(): Promise<void> {
  forgetInTab();
  await forgetInBrowser(loadRun()?.scopes ?? []);
}

/** Notes the current run, and cleans up after one that started over, or that ended while no page was open. */
export async function noteRun(id: string, scopes: readonly string[]): Promise<void> {
  if ((remembered(RUN_KEY) ?? id) !== id) forgetInTab();
  remember(RUN_KEY, id);

  const known = loadRun();
  // Another tab's late report may date from before the election was created.
  if (known?.id === id && scopes.length === 0) return;

  if (known && known.id !== id) await forgetInBrowser(known.scopes);
  saveOnDevice(RUN_KEY, JSON.stringify({ id, scopes } satisfies Run));
}
