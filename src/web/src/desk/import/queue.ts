/** The queue of open questions, grouped by cause. Tracks the current question, and sends or undoes answers. */
import { computed, ref, shallowRef, watch } from 'vue';
import { count } from '../../base/figures.ts';
import { asRefused, type Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { api } from '../client.ts';
import { quiet, tell } from '../told.ts';
import { nameOf, rankOf } from './causes.ts';
import { IMPORT_ROUTE, type DraftImport } from './draft-import.ts';
import { recordAnswer, type Option } from './options.ts';
import { TEXTS } from './words.ts';

type Cause = Schema<'ImportCause'>;

export interface AskedQuestion {
  readonly cause: Cause;
  readonly question: Schema<'ImportQuestion'>;
}

export interface Reply {
  readonly option: Option;
  /** Whether to apply the answer to all similar questions. */
  readonly isForAll: boolean;
  /** The corrections that the user entered. */
  readonly actions?: Schema<'RowAction'>[];
  readonly reason?: string;
}

export type Queue = ReturnType<typeof useQueue>;

/** Excludes unrecognised columns, which `ColumnsPart` handles. */
export const isAboutRows = (cause: Cause): boolean => cause.code !== 'column_unknown' || cause.column !== undefined;

const byRank = (first: Cause, second: Cause): number => rankOf(first) - rankOf(second);

export function useQueue({ path, query: importQuery, change, undo }: DraftImport) {
  const openCauses = computed(() => (importQuery.value?.causes?.causes.filter(isAboutRows) ?? []).sort(byRank));
  const seen = shallowRef<ReadonlyMap<string, Cause>>(new Map());
  function noteCauses(latest: readonly Cause[]): void {
    seen.value = new Map([...seen.value, ...latest.map((cause) => [cause.id, cause] as const)]);
  }
  watch(openCauses, noteCauses, { immediate: true });

  /** Every cause seen since the screen was opened. Resolved causes have no rows. */
  const causes = computed(() =>
    [...seen.value.values()]
      .map((cause) => openCauses.value.find(({ id }) => id === cause.id) ?? { ...cause, rows: 0 })
      .sort(byRank),
  );

  const position = shallowRef({ cause: '', skip: 0 });
  const current = shallowRef<AskedQuestion>();
  const isSending = ref(false);
  const isLoading = ref(false);
  const problem = shallowRef<Bilingual>();
  let lastDecision: string | undefined;

  function showError(reason: unknown): void {
    const { code, message } = asRefused(reason);
    problem.value =
      code === 'stale' ? TEXTS.staleRow : code === 'decides_nothing' ? TEXTS.stillWrong : bilingual(message, message);
  }

  let latestRequestId = 0;
  async function load(): Promise<void> {
    latestRequestId += 1;
    const requestId = latestRequestId;

    // Once a cause is resolved, continue with the next one. Skipped causes come last.
    const start = causes.value.findIndex(({ id }) => id === position.value.cause);
    const cause = causes.value.slice(Math.max(0, start)).find(({ rows }) => rows > 0) ?? openCauses.value[0];
    isLoading.value = cause !== undefined;
    if (!cause) {
      current.value = undefined;
      return;
    }

    const query = { names: true, cause: cause.id, skip: cause.id === position.value.cause ? position.value.skip : 0 };
    try {
      const question = await api.GET(`${IMPORT_ROUTE}/causes/question`, { params: { path, query } });
      if (requestId === latestRequestId) current.value = { cause, question };
    } catch (reason) {
      if (requestId === latestRequestId) showError(reason);
    } finally {
      if (requestId === latestRequestId) isLoading.value = false;
    }
  }
  watch([openCauses, position], load, { immediate: true });

  function goTo(cause: string, skip: number): void {
    problem.value = undefined;
    position.value = { cause, skip };
  }

  /** Moves to the next (1) or previous (-1) question, continuing into the adjacent cause. */
  function move(by: number): void {
    if (!current.value) return;
    const { cause, question } = current.value;
    const skip = question.skipped + by;
    const open = openCauses.value;
    const other = open[(open.findIndex(({ id }) => id === cause.id) + by + open.length) % open.length];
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
      return change((params) => api.POST(`${IMPORT_ROUTE}/causes/answers`, { params, body }));
    }

    const body = { cause: cause.id, actions, reason, ...(!isForAll && { rows: [{ table, line }] }) };
    return change((params) => api.POST(`${IMPORT_ROUTE}/causes/decisions`, { params, body }));
  }

  /** Answers are sent one at a time, because each needs the version that the previous one created. */
  async function answer(reply: Reply): Promise<void> {
    const answered = current.value;
    if (!answered || isSending.value || isLoading.value) return;

    isSending.value = true;
    problem.value = undefined;
    try {
      const { id, rows } = await send(answered, reply);
      lastDecision = id;

      const subject = reply.isForAll
        ? bilingual(`${count(rows)} 行`, `${count(rows)} rows`)
        : nameOf(answered.question.rows[0] ?? answered.question);
      const outcome = reply.isForAll || reply.option.typing ? TEXTS.saved : reply.option.name;
      tell(bilingual(`${subject.zh}：${outcome.zh}`, `${subject.en}: ${outcome.en}`), undoLast);
    } catch (reason) {
      showError(reason);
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
    path,
    causes,
    current,
    isBusy: computed(() => isSending.value || isLoading.value),
    problem,
    choose: (cause: string) => goTo(cause, 0),
    move,
    answer,
    undo: () => undoLast().then(quiet, showError),
  };
}
