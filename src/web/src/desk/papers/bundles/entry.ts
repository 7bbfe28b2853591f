/** Leads a teller through the bundles. Every step ends with Enter, so the hands stay on the keyboard. */
import { computed, ref, shallowRef, watch } from 'vue';
import type { Bilingual } from '../../../i18n/text.ts';
import type { Item, Paper } from '../tally.ts';
import { ALOUD } from './aloud-words.ts';
import { insertGap, needsWork, removePaper, withPapers, type Bundle, type CountMethod } from './bundle.ts';
import { compareCodes, readCheckCode } from './check-code.ts';
import type { CountDraft } from './count-draft.ts';
import { findLineError, splitLine } from './line.ts';
import { BUNDLES, LINE } from './words.ts';

/** After a bundle's ballots, the teller either types the code from its cover, or has her own code written there. */
export type Step =
  { readonly kind: 'paper'; readonly index: number } | { readonly kind: 'compare' | 'write' | 'submit' };

export type Entry = ReturnType<typeof useEntry>;

export function useEntry(
  items: readonly Item[],
  areas: ReadonlySet<number>,
  draft: CountDraft,
  getMethod: () => CountMethod,
) {
  /** The index of the current bundle. It equals the number of bundles at the last step. */
  const position = ref(0);
  const step = shallowRef<Step>({ kind: 'submit' });
  const text = ref('');
  const error = shallowRef<Bilingual>();
  /** Confirms that the previous bundle is done. */
  const confirmation = shallowRef<Bilingual>();
  /** The index of the ballot that Enter has just saved. */
  const justSaved = ref<number>();
  /** What was stored for the current step when it began. */
  let shownLine = '';
  let wasInsertRefused = false;

  const isAloud = (): boolean => getMethod() === 'read_aloud';
  const bundle = computed<Bundle>(() => draft.bundles[position.value] ?? { papers: [] });
  const comparison = computed(() => {
    const { code, otherCode, papers } = bundle.value;
    return code && otherCode ? compareCodes(code, otherCode, papers.length) : undefined;
  });

  const findStoredLine = (at: Step): string =>
    at.kind === 'paper' ? (bundle.value.papers[at.index]?.join(' ') ?? '') : '';

  function show(next: Step): void {
    // A copy, so that watchers also run when a step is shown again.
    step.value = { ...next };
    shownLine = findStoredLine(next);
    wasInsertRefused = false;
    text.value = shownLine;
    error.value = undefined;
    confirmation.value = undefined;
    justSaved.value = undefined;
  }

  function showFirstGap(): void {
    const index = bundle.value.papers.indexOf(null);
    if (index >= 0) show({ kind: 'paper', index });
    else show({ kind: isAloud() ? 'write' : 'compare' });
  }

  function showBundle(index: number): void {
    position.value = Math.max(0, Math.min(index, draft.bundles.length));
    if (position.value === draft.bundles.length) show({ kind: 'submit' });
    else showFirstGap();
  }

  function showNextBundle(message?: Bilingual): void {
    const later = draft.bundles.findIndex((other, index) => index >= position.value && needsWork(other));
    const next = later < 0 ? draft.bundles.findIndex(needsWork) : later;
    showBundle(next < 0 ? draft.bundles.length : next);
    confirmation.value = message;
  }

  function showPaper(index: number): void {
    if (index < bundle.value.papers.length) show({ kind: 'paper', index: Math.max(0, index) });
    else showFirstGap();
  }

  function savePapers(papers: Bundle['papers']): void {
    draft.save(position.value, withPapers(items, bundle.value, papers));
  }

  function savePaper(index: number, paper: Paper | null): void {
    savePapers(bundle.value.papers.map((other, at) => (at === index ? paper : other)));
  }

  /** If another tab has taken the place of a new ballot, the line in the field moves on to the next free one. */
  function followOtherTab(): void {
    if (findStoredLine(step.value) === shownLine) return;

    const typed = text.value;
    const isEdited = typed !== shownLine;
    if (shownLine === '') showNextBundle();
    else show(step.value);
    if (isEdited) text.value = typed;
  }
  watch(bundle, followOtherTab);

  /** A skipped ballot that found no room must not replace the stored one. Returns whether it was about to. */
  function preventOverwrite(): boolean {
    if (!wasInsertRefused || text.value === shownLine) return false;

    text.value = shownLine;
    error.value = BUNDLES.noRoom;
    return true;
  }

  function saveField(): boolean {
    followOtherTab();
    if (preventOverwrite()) return false;

    const paper = splitLine(items, text.value);
    if (step.value.kind !== 'paper' || paper.length === 0 || text.value === shownLine) return true;

    const problem = findLineError(items, areas, paper);
    if (problem) {
      error.value = LINE.notSaved(problem);
      return false;
    }

    savePaper(step.value.index, paper);
    show(step.value);
    return true;
  }

  /** Makes a move that first saves the line in the field. If that cannot be saved, the move stays on it. */
  function afterSaving<Args extends unknown[]>(move: (...args: Args) => void): (...args: Args) => void {
    return (...args) => {
      if (saveField()) move(...args);
    };
  }

  function movePaper(offset: number): void {
    showPaper((step.value.kind === 'paper' ? step.value.index : bundle.value.papers.length) + offset);
  }

  function shiftPapers(shift: typeof insertGap): void {
    if (step.value.kind !== 'paper') return;

    const papers = shift(bundle.value.papers, step.value.index);
    if (!papers) {
      wasInsertRefused = true;
      error.value = BUNDLES.noRoom;
      return;
    }

    savePapers(papers);
    show(step.value);
  }

  function clearBundle(): void {
    draft.save(position.value, { papers: bundle.value.papers.map(() => null) });
    showFirstGap();
  }

  /** Goes through a bundle that differs in several places. Whoever reaches its end hands it to the colleague. */
  function reviewFrom(index: number): void {
    show(index < bundle.value.papers.length ? { kind: 'paper', index } : { kind: 'write' });
  }

  function followComparison(nextIndex: number): boolean {
    const found = comparison.value;
    if (found?.kind === 'same') {
      showNextBundle(BUNDLES.agreed(position.value + 1, bundle.value.code ?? ''));
      return true;
    }

    if (found?.kind === 'one') showPaper(found.index);
    else if (found?.kind === 'several') reviewFrom(nextIndex);
    else showFirstGap();
    return found === undefined;
  }

  function acceptPaper(index: number): boolean {
    if (preventOverwrite()) return false;

    const paper = splitLine(items, text.value);
    const isDeletion = paper.length === 0 && shownLine !== '';
    error.value = isDeletion ? undefined : findLineError(items, areas, paper);
    if (error.value) return false;

    const { code } = bundle.value;
    savePaper(index, isDeletion ? null : paper);
    const found = comparison.value;
    if (!code || code !== bundle.value.code) {
      const isFine = followComparison(index + 1);
      if (!found && !isDeletion) justSaved.value = index;
      return isFine;
    }

    // The teller has confirmed an entry. If it is the one that differs, the mistake is the colleague's.
    if (found?.kind === 'one' && found.index === index) show({ kind: 'write' });
    else if (found?.kind === 'several') reviewFrom(index + 1);
    else showPaper(index + 1);
    return true;
  }

  function acceptCode(): boolean {
    if (text.value.trim() === '') {
      if (needsWork(bundle.value)) show({ kind: 'write' });
      else showNextBundle();
      return true;
    }

    const otherCode = readCheckCode(text.value);
    if (!otherCode || isAloud()) {
      error.value = isAloud() ? ALOUD.full : BUNDLES.badCode;
      return false;
    }

    draft.save(position.value, { ...bundle.value, otherCode });
    return followComparison(0);
  }

  function acceptWritten(): boolean {
    const { code = '' } = bundle.value;
    // Anything typed here is either the cover's code after all, or a ballot that must not be dropped silently.
    if (text.value.trim() !== '' && readCheckCode(text.value) !== code) return acceptCode();

    draft.save(position.value, { ...bundle.value, writtenCode: code });
    showNextBundle(isAloud() ? ALOUD.written(position.value + 1, code) : undefined);
    return true;
  }

  /** Handles the Enter key. Returns false if the teller needs to look at the screen. */
  function accept(): boolean {
    followOtherTab();
    if (step.value.kind === 'paper') return acceptPaper(step.value.index);
    return step.value.kind === 'write' ? acceptWritten() : acceptCode();
  }

  showNextBundle();
  return {
    items,
    areas,
    position,
    bundle,
    step,
    comparison,
    text,
    error,
    confirmation,
    justSaved,
    openBundle: afterSaving(showBundle),
    openPaper: afterSaving(showPaper),
    movePaper: afterSaving(movePaper),
    insertPaper: afterSaving(() => shiftPapers(insertGap)),
    resume: afterSaving(() => showNextBundle()),
    removePaper: () => shiftPapers(removePaper),
    clearBundle,
    /** Drops whatever was typed since the step began. */
    discard: () => show(step.value),
    accept,
  };
}
