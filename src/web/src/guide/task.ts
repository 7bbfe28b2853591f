/** What the page is busy with, one thing after another, and why the last one failed. */
import { nextTick, shallowReactive } from 'vue';
import { said, type Said } from '../audit/said.ts';
import { Trouble } from '../participants/trouble.ts';

export const task = shallowReactive<{ doing: Said | undefined; trouble: Said | undefined }>({
  doing: undefined,
  trouble: undefined,
});

const WORKING = said('正在计算，请等几秒钟……', 'Working; this takes a few seconds…');
const FAILED = said(
  '这一步没有做成，可能是内存不够，或者浏览器太旧。请关掉别的窗口再试，或者换新版的 Chrome、Edge、Firefox。',
  'This step failed; memory may be short, or the browser too old. Close other windows and try again, or use a recent Chrome, Edge or Firefox.',
);

/**
 * Lets the browser draw and take clicks during long work. By a message, because the timers of a hidden tab are slowed
 * down.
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

/** Waits until the page shows what was changed. A hidden tab draws no frames, hence the timer. */
async function draw(): Promise<void> {
  await nextTick();
  await new Promise((resolve) => {
    requestAnimationFrame(resolve);
    setTimeout(resolve, 100);
  });
  await pause();
}

let last = Promise.resolve();

export function runTask(work: () => void | Promise<void>): Promise<void> {
  last = last.then(async () => {
    Object.assign(task, { doing: WORKING, trouble: undefined });
    await draw();
    try {
      await work();
    } catch (error) {
      task.trouble = error instanceof Trouble ? error.said : FAILED;
      // Only its kind: a library's message may cite a secret.
      if (!(error instanceof Trouble)) console.error(error instanceof Error ? error.name : 'unknown');
    }
    task.doing = undefined;
  });
  return last;
}
