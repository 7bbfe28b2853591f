/** Leads a teller through the bundles. Every step is answered in the same field, so the hands stay on the keyboard. */
import { computed, ref, shallowRef, type Ref } from 'vue';
import type { Bilingual } from '../../../i18n/text.ts';
import type { Item } from '../tally.ts';
import { needsWork, withPapers, type Bundle } from './bundle.ts';
import { compareCodes, readCheckCode, type Comparison } from './check-code.ts';
import type { CountDraft } from './count-draft.ts';
import { findLineError, splitLine } from './line.ts';
import { BUNDLES } from './words.ts';

/** After a bundle's ballots, the teller either types the code from its cover, or writes their own code there. */
export type Step =
  { readonly kind: 'paper'; readonly index: number } | { readonly kind: 'compare' | 'write' | 'submit' };

export interface Entry {
  /** The index of the current bundle. It equals the number of bundles at the last step. */
  readonly position: Readonly<Ref<number>>;
  readonly bundle: Readonly<Ref<Bundle>>;
  readonly step: Readonly<Ref<Step>>;
  readonly comparison: Readonly<Ref<Comparison | undefined>>;
  readonly text: Ref<string>;
  readonly error: Ref<Bilingual | undefined>;
  /** Confirms that the previous bundle agreed. */
  readonly confirmation: Readonly<Ref<Bilingual | undefined>>;
  readonly openBundle: (index: number) => void;
  readonly openPaper: (index: number) => void;
  readonly movePaper: (offset: number) => void;
  readonly clearBundle: () => void;
  /** Handles the Enter key. Returns false if the teller needs to look at the screen. */
  readonly accept: () => boolean;
}

export function useEntry(items: readonly Item[], areas: ReadonlySet<number>, draft: CountDraft): Entry {
  const position = ref(0);
  const step = shallowRef<Step>({ kind: 'submit' });
  const text = ref('');
  const error = shallowRef<Bilingual>();
  const confirmation = shallowRef<Bilingual>();

  const bundle = computed<Bundle>(() => draft.bundles[position.value] ?? { papers: [] });
  const comparison = computed(() => {
    const { code, otherCode, papers } = bundle.value;
    return code && otherCode ? compareCodes(code, otherCode, papers.length) : undefined;
  });

  function show(next: Step): void {
    step.value = next;
    text.value = next.kind === 'paper' ? (bundle.value.papers[next.index]?.join(' ') ?? '') : '';
    error.value = undefined;
    confirmation.value = undefined;
  }

  function showFirstGap(): void {
    const index = bundle.value.papers.indexOf(null);
    show(index < 0 ? { kind: 'compare' } : { kind: 'paper', index });
  }

  function openBundle(index: number): void {
    position.value = Math.max(0, Math.min(index, draft.bundles.length));
    if (position.value === draft.bundles.length) show({ kind: 'submit' });
    else showFirstGap();
  }

  function openNextBundle(): void {
    const later = draft.bundles.findIndex((other, index) => index >= position.value && needsWork(other));
    const next = later < 0 ? draft.bundles.findIndex(needsWork) : later;
    openBundle(next < 0 ? draft.bundles.length : next);
  }

  function openPaper(index: number): void {
    if (index < bundle.value.papers.length) show({ kind: 'paper', index: Math.max(0, index) });
    else showFirstGap();
  }

  function movePaper(offset: number): void {
    openPaper((step.value.kind === 'paper' ? step.value.index : bundle.value.papers.length) + offset);
  }

  function clearBundle(): void {
    draft.save(position.value, { papers: bundle.value.papers.map(() => null) });
    showFirstGap();
  }

  function followComparison(): boolean {
    const found = comparison.value;
    if (found?.kind === 'same') {
      const message = BUNDLES.agreed(position.value + 1, bundle.value.code ?? '');
      openNextBundle();
      confirmation.value = message;
      return true;
    }

    if (found?.kind === 'one') openPaper(found.index);
    else showFirstGap();
    return found === undefined;
  }

  function acceptPaper(index: number): boolean {
    const before = bundle.value;
    const paper = splitLine(items, text.value);
    const isDeletion = paper.length === 0 && before.papers[index] !== null;
    error.value = isDeletion ? undefined : findLineError(items, areas, paper);
    if (error.value) return false;

    const papers = [...before.papers];
    papers[index] = isDeletion ? null : paper;
    draft.save(position.value, withPapers(items, before, papers));
    if (!before.code || before.code !== bundle.value.code) return followComparison();

    // The teller has confirmed an entry. If it is the one that differs, the mistake is the colleague's.
    const found = comparison.value;
    if (found?.kind === 'one' && found.index === index) show({ kind: 'write' });
    else openPaper(index + 1);
    return true;
  }

  function acceptCode(): boolean {
    if (text.value.trim() === '') {
      if (needsWork(bundle.value)) show({ kind: 'write' });
      else openNextBundle();
      return true;
    }

    const otherCode = readCheckCode(text.value);
    if (!otherCode) {
      error.value = BUNDLES.badCode;
      return false;
    }

    draft.save(position.value, { ...bundle.value, otherCode });
    return followComparison();
  }

  function acceptWritten(): boolean {
    // Anything typed here is either the cover's code after all, or a ballot that must not be dropped silently.
    if (text.value.trim() !== '' && readCheckCode(text.value) !== bundle.value.code) return acceptCode();

    draft.save(position.value, { ...bundle.value, writtenCode: bundle.value.code ?? '' });
    openNextBundle();
    return true;
  }

  function accept(): boolean {
    if (step.value.kind === 'paper') return acceptPaper(step.value.index);
    return step.value.kind === 'write' ? acceptWritten() : acceptCode();
  }

  openNextBundle();
  return {
    position,
    bundle,
    step,
    comparison,
    text,
    error,
    confirmation,
    openBundle,
    openPaper,
    movePaper,
    clearBundle,
    accept,
  };
}
