/** Lets the reader check the typist's stored ballots against the codes that she wrote on the covers. */
import { computed, ref, shallowRef } from 'vue';
import type { Bilingual } from '../../../i18n/text.ts';
import type { Item } from '../tally.ts';
import { COVERS } from './aloud-words.ts';
import { listEntered, type Bundle } from './bundle.ts';
import { compareCodes, computeCheckCode, readCheckCode } from './check-code.ts';
import type { CountDraft } from './count-draft.ts';
import { findLineError } from './line.ts';
import { BUNDLES } from './words.ts';

/** `own` is the reader's draft, which remembers what she has confirmed. */
export function useCovers(
  items: readonly Item[],
  areas: ReadonlySet<number>,
  typed: readonly Bundle[],
  own: CountDraft,
) {
  /** The index of the ballot on the screen, while the reader goes through a bundle whose code does not match. */
  const reviewed = ref<number>();
  const text = ref('');
  const error = shallowRef<Bilingual>();
  const confirmation = shallowRef<Bilingual>();

  /** The stored codes are the typist's word, so they are computed afresh from the ballots. */
  function computeCode(bundle: Bundle): string | undefined {
    const isReadable = bundle.papers.every((paper) => paper && !findLineError(items, areas, paper));
    return isReadable ? computeCheckCode(items, listEntered(bundle)) : undefined;
  }

  const codes = typed.map(computeCode);
  const open = computed(() =>
    codes.flatMap((code, index) => (code && code === own.bundles[index]?.confirmedCode ? [] : [index])),
  );
  /** The index of the first bundle that is not confirmed, or `undefined` once all are. */
  const position = computed(() => open.value[0]);
  const current = computed(() => {
    const index = position.value ?? -1;
    const code = codes[index];
    const bundle = own.bundles[index];
    return code && bundle ? { index, code, bundle } : undefined;
  });

  function confirm({ index, code, bundle }: NonNullable<typeof current.value>): void {
    own.save(index, { ...bundle, confirmedCode: code });
    reviewed.value = undefined;
    text.value = '';
    error.value = undefined;
    confirmation.value = COVERS.confirmed(index + 1);
  }

  function findCodeError(code: string, size: number): Bilingual | undefined {
    const cover = readCheckCode(text.value);
    if (!cover) return COVERS.notACode;

    const found = compareCodes(code, cover, size);
    if (found.kind === 'one') return COVERS.oneChanged(found.index + 1);
    if (found.kind === 'several') return COVERS.mismatch;
    return found.kind === 'miscopied' ? BUNDLES.miscopied : undefined;
  }

  /** Returns whether the typed code matches. */
  function acceptCode(): boolean {
    if (!current.value) return false;

    confirmation.value = undefined;
    error.value = findCodeError(current.value.code, current.value.bundle.papers.length);
    if (error.value) return false;

    confirm(current.value);
    return true;
  }

  /** Confirms that the ballot on the screen matches the paper. The last one confirms the bundle. */
  function acceptPaper(): void {
    if (!current.value || reviewed.value === undefined) return;

    if (reviewed.value + 1 < current.value.bundle.papers.length) reviewed.value += 1;
    else confirm(current.value);
  }

  return {
    position,
    confirmedCount: computed(() => codes.length - open.value.length),
    /** Whether the current bundle's stored ballots are incomplete or unreadable. */
    isBroken: computed(() => position.value !== undefined && !current.value),
    reviewed,
    text,
    error,
    confirmation,
    acceptCode,
    acceptPaper,
  };
}
