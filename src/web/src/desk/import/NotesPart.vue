<script setup lang="ts">
/** Explains how the file was read: assumptions, skipped rows, and answers reused from earlier imports. */
import { computed } from 'vue';
import { count } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { HIDDEN_NUMBER } from './causes.ts';
import type { DraftImport } from './draft-import.ts';
import { TEXTS } from './words.ts';

const { draft, preview, mayDecide } = defineProps<{
  draft: DraftImport;
  preview: Schema<'ImportPreview'>;
  mayDecide: boolean;
}>();
const { community } = draft.path;
// Warnings and remembered answers are shown separately. The source of an area affects no totals, so it is omitted.
const generalNotes = computed(() =>
  preview.notes.filter((note) => !note.check && !['word_explained', 'basis_assumed'].includes(note.code)),
);
const USE_ASSUMED = bilingual(
  '没有写用途的，都算住宅；名称里有“车位”“商铺”“储藏”的，按名称算。',
  'Rows with no stated use are treated as homes, unless their name mentions parking, a shop or storage.',
);
const describeSkipped = (lines: number) =>
  bilingual(`${count(lines)} ${TEXTS.skippedNote.zh}`, `${count(lines)} ${TEXTS.skippedNote.en}`);
const describeLeftOut = (rows: number) =>
  bilingual(`${count(rows)} 行您决定不收`, `You left out ${count(rows)} row${rows === 1 ? '' : 's'}`);
const describeHeld = (rows: number) =>
  bilingual(
    `${count(rows)} 行本身没问题，在等同一套房的另一行`,
    `${count(rows)} valid row${rows === 1 ? ' is' : 's are'} on hold until another row for the same flat is reviewed`,
  );

const words = useQuery(async () => {
  const known = await api.GET('/api/v1/communities/{community}/roll/words', { params: { path: { community } } });
  return known.words.filter((entry) => entry.import !== draft.path.import);
});
const meaningOf = ({ word, meaning }: Schema<'RollWord'>): Bilingual =>
  word === HIDDEN_NUMBER
    ? TEXTS.maskedNumbersAccepted
    : bilingual(
        `先前定过：“${word}”当作“${meaning || '已售'}”。`,
        `Earlier answer: “${word}” means “${meaning || 'sold'}”.`,
      );

const [forget, { sending, problem }] = useAction(async (word: string) => {
  await api.DELETE('/api/v1/communities/{community}/roll/words/{word}', { params: { path: { community, word } } });
  await Promise.all([words.again(), draft.query.again()]);
});
</script>

<template>
  <ul class="facts">
    <li v-if="preview.skipped > 0">{{ t(describeSkipped(preview.skipped)) }}</li>
    <li v-if="preview.left_out > 0">{{ t(describeLeftOut(preview.left_out)) }}</li>
    <li v-if="preview.held > 0">{{ t(describeHeld(preview.held)) }}</li>
    <li v-for="note in generalNotes" :key="note.zh">{{ t(note.code === 'use_assumed' ? USE_ASSUMED : note) }}</li>
  </ul>
  <AskedPart v-slot="{ value }" :asked="words">
    <ul v-if="value.length > 0" class="facts">
      <li v-for="entry in value" :key="entry.id">
        {{ t(meaningOf(entry)) }}
        <button v-if="mayDecide" type="button" class="small-button" :disabled="sending" @click="forget(entry.id)">
          {{ t(TEXTS.askAgain) }}
        </button>
      </li>
    </ul>
  </AskedPart>
  <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
</template>
