/** The open questions, cause by cause: which one is asked now, its answer, and the way back. */
import { computed, ref, shallowRef, watch, type ComputedRef, type Ref, type ShallowRef } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { asRefused, type Schema } from '../../base/asked.ts';
import { count } from '../../base/figures.ts';
import { api, read, readVersion } from '../client.ts';
import { quiet, tell } from '../told.ts';
import { nameOf, rankOf } from './causes.ts';
import type { DraftImport } from './draft-import.ts';
import { recordAnswer, type Option } from './options.ts';
import { T } from './words.ts';

type Cause = Schema<'ImportCause'>;

export interface AskedQuestion {
  readonly cause: Cause;
  readonly question: Schema<'ImportQuestion'>;
}

export interface Reply {
  readonly option: Option;
  /** Whether it also answers the other questions that it fits. */
  readonly isForAll: boolean;
  /** What was typed. */
  readonly actions?: Schema<'RowAction'>[];
  readonly reason?: string;
}

export interface Queue {
  /** All causes since the screen was opened; settled ones have no rows. */
  readonly causes: ComputedRef<readonly Cause[]>;
  readonly current: ShallowRef<AskedQuestion | undefined>;
  /** While an answer is sent or the next question is fetched. */
  readonly isBusy: ComputedRef<boolean>;
  readonly problem: Ref<Said | undefined>;
  readonly choose: (cause: string) => void;
  /** To the next question (1) or the one before (-1); behind the last of a cause comes the next cause. */
  readonly move: (by: number) => void;
  /** Returns whether the service took it. */
  readonly answer: (reply: Reply) => Promise<boolean>;
  readonly undo: () => Promise<unknown>;
}

/** Columns that nobody understood are asked about elsewhere. */
export const isAboutRows = (cause: Cause): boolean => cause.code !== 'column_unknown' || cause.column !== undefined;

const byRank = (first: Cause, second: Cause): number => rankOf(first) - rankOf(second);

export function useQueue({ path, asked, change, undo }: DraftImport): Queue {
  const open = computed(() => (asked.value?.causes?.causes.filter(isAboutRows) ?? []).sort(byRank));
  const seen = shallowRef<ReadonlyMap<string, Cause>>(new Map());
  watch(open, (now) => (seen.value = new Map([...seen.value, ...now.map((own) => [own.id, own] as const)])), {
    immediate: true,
  });
  const causes = computed(() =>
    [...seen.value.values()]
      .map((own) => open.value.find(({ id }) => id === own.id) ?? { ...own, rows: 0 })
      .sort(byRank),
  );

  const place = shallowRef({ cause: '', skip: 0 });
  const current = shallowRef<AskedQuestion>();
  const [isSending, isLoading] = [ref(false), ref(false)];
  const problem = shallowRef<Said>();
  let lastDecision: string | undefined;

  function complain(reason: unknown): void {
    const { code, message } = asRefused(reason);
    problem.value = code === 'stale' ? T.staleRow : code === 'decides_nothing' ? T.stillWrong : said(message, message);
  }

  let turn = 0;
  async function load(): Promise<void> {
    turn += 1;
    const own = turn;
    // When a cause is settled, the next one follows, and those that were passed over come last.
    const later = causes.value.slice(
      Math.max(
        0,
        causes.value.findIndex(({ id }) => id === place.value.cause),
      ),
    );
    const cause = later.find(({ rows }) => rows > 0) ?? open.value[0];
    isLoading.value = cause !== undefined;
    if (!cause) {
      current.value = undefined;
      return;
    }
    const query = { names: true, cause: cause.id, skip: cause.id === place.value.cause ? place.value.skip : 0 };
    try {
      const question = await read(
        api.GET('/api/v1/communities/{community}/roll/imports/{import}/causes/question', { params: { path, query } }),
      );
      if (own === turn) current.value = { cause, question };
    } catch (reason) {
      if (own === turn) complain(reason);
    } finally {
      if (own === turn) isLoading.value = false;
    }
  }
  watch([open, place], load, { immediate: true });

  function goTo(cause: string, skip: number): void {
    problem.value = undefined;
    place.value = { cause, skip };
  }
  function move(by: number): void {
    if (!current.value) return;
    const { cause, question } = current.value;
    const skip = question.skipped + by;
    const other =
      open.value[(open.value.findIndex(({ id }) => id === cause.id) + by + open.value.length) % open.value.length];
    if (skip >= 0 && skip < question.count) goTo(cause.id, skip);
    else if (other) goTo(other.id, by > 0 ? 0 : other.rows);
  }

  function send(
    { cause, question }: AskedQuestion,
    { option, isForAll, actions = [], reason = '' }: Reply,
  ): Promise<Schema<'RowsDecided'>> {
    const { table, line } = option.typing?.row ?? question;
    if (option.answer) {
      const body = {
        cause: cause.id,
        table,
        line,
        answer: option.answer.id,
        alike: isForAll,
        reason: reason || recordAnswer(cause, question, option.answer),
      };
      return change((header) =>
        readVersion(
          api.POST('/api/v1/communities/{community}/roll/imports/{import}/causes/answers', {
            params: { path, header },
            body,
          }),
        ),
      );
    }
    const body = { cause: cause.id, actions, reason, ...(!isForAll && { rows: [{ table, line }] }) };
    return change((header) =>
      readVersion(
        api.POST('/api/v1/communities/{community}/roll/imports/{import}/causes/decisions', {
          params: { path, header },
          body,
        }),
      ),
    );
  }

  /** One at a time: each answer needs the version that the one before has made. */
  async function answer(reply: Reply): Promise<boolean> {
    const now = current.value;
    if (!now || isSending.value || isLoading.value) return false;
    isSending.value = true;
    problem.value = undefined;
    try {
      const { id, rows } = await send(now, reply);
      lastDecision = id;
      const about = reply.isForAll
        ? said(`${count(rows)} 行`, `${count(rows)} rows`)
        : nameOf(now.question.rows[0] ?? now.question);
      const what = reply.isForAll || reply.option.typing ? T.saved : reply.option.name;
      tell(said(`${about.zh}：${what.zh}`, `${about.en}: ${what.en}`), undoLast);
      return true;
    } catch (reason) {
      complain(reason);
      return false;
    } finally {
      isSending.value = false;
    }
  }
  async function undoLast(): Promise<void> {
    if (lastDecision === undefined) return;
    await undo(lastDecision);
    lastDecision = undefined;
  }

  return {
    causes,
    current,
    isBusy: computed(() => isSending.value || isLoading.value),
    problem,
    choose: (cause) => goTo(cause, 0),
    move,
    answer,
    undo: () => undoLast().then(quiet, complain),
  };
}
