/** Repeats an upload while the server is too busy for it. Both the public pages and the console use this. */
import { ref } from 'vue';
import type { Ask } from './api.ts';

/** A longer pause, as for a full disk, is not a queue, so the user gets the error. */
const MAX_PAUSE_SECONDS = 30;
const MAX_TOTAL_MS = 20 * 60_000;

/** How many uploads have been told to wait and have not finished yet. */
export const queuedUploads = ref(0);

function findPauseMs({ status, headers }: Response): number | undefined {
  const seconds = Number(headers.get('retry-after'));
  return [429, 503].includes(status) && seconds > 0 && seconds <= MAX_PAUSE_SECONDS ? seconds * 1000 : undefined;
}

/** Calls `send` again after each `Retry-After`, and returns the last response. */
export async function uploadPatiently(send: () => Promise<Response>): Promise<Response> {
  const deadline = Date.now() + MAX_TOTAL_MS;
  let response = await send();
  let pause = findPauseMs(response);
  if (pause === undefined) return response;

  queuedUploads.value += 1;
  try {
    while (pause !== undefined && Date.now() < deadline) {
      await new Promise((resolve) => setTimeout(resolve, pause));
      response = await send();
      pause = findPauseMs(response);
    }
    return response;
  } finally {
    queuedUploads.value -= 1;
  }
}

/** The options of a public request that uploads a file. */
export const toUpload = (file: Blob): Required<Pick<Ask, 'file' | 'repeat' | 'patience'>> => ({
  file,
  repeat: uploadPatiently,
  patience: 120_000,
});
