/** Runs the page's tasks one at a time, and tracks the current task and the last error. */
import { nextTick, shallowReactive } from 'vue';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { ParticipantError } from '../participants/trouble.ts';

export const task = shallowReactive<{ doing: Bilingual | undefined; trouble: Bilingual | undefined }>({
  doing: undefined,
  trouble: undefined,
});

const WORKING = bilingual('正在计算，请等几秒钟……', 'Working; this takes a few seconds…');
const FAILED = bilingual(
  '这一步没有做成，可能是内存不够，或者浏览器太旧。请关掉别的窗口再试，或者换新版的 Chrome、Edge、Firefox。',
  'This step failed. Your computer may be low on memory, or your browser may be too old. Close other windows and try again, or use a recent version of Chrome, Edge or Firefox.',
);

/**
 * Yields to the browser during long computations. It uses a message because timers are throttled in background tabs.
 */
export const pause = (): Promise<void> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });

/** Waits for the page to render. The timer covers background tabs, which get no animation frames. */
async function waitForRender(): Promise<void> {
  await nextTick();
  await new Promise((resolve) => {
    requestAnimationFrame(resolve);
    setTimeout(resolve, 100);
  });
  await pause();
}

let queue = Promise.resolve();

export function runTask(work: () => void | Promise<void>): Promise<void> {
  queue = queue.then(async () => {
    Object.assign(task, { doing: WORKING, trouble: undefined });
    await waitForRender();

    try {
      await work();
    } catch (error) {
      task.trouble = error instanceof ParticipantError ? error.said : FAILED;
      // Log only the error's name, because a library's message may contain a secret.
      if (!(error instanceof ParticipantError)) console.error(error instanceof Error ? error.name : 'unknown');
    }
    task.doing = undefined;
  });
  return queue;
}
