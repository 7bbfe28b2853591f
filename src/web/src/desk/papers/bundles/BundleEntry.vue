<script setup lang="ts">
/** The typist's screen: the progress, the current bundle, and the current ballot in large type. */
import { computed, ref, watch } from 'vue';
import FoldPart from '../../../base/parts/FoldPart.vue';
import type { Schema } from '../../../base/query.ts';
import { t } from '../../../i18n/index.ts';
import type { Bilingual } from '../../../i18n/text.ts';
import { hasSignedBallots } from '../../ballot-kind.ts';
import { tell } from '../../told.ts';
import { METHODS } from './aloud-words.ts';
import { BUNDLE_SIZE, countEntered, type CountMethod } from './bundle.ts';
import BundleList from './BundleList.vue';
import BundlePapers from './BundlePapers.vue';
import type { CountDraft } from './count-draft.ts';
import CountHead from './CountHead.vue';
import { useEntry } from './entry.ts';
import EntryForm from './EntryForm.vue';
import MissingAreas from './MissingAreas.vue';
import SubmitPart from './SubmitPart.vue';
import { BUNDLES, HELP, SUBMIT } from './words.ts';

const { poll, papers, areas, draft, method } = defineProps<{
  poll: Schema<'Poll'>;
  papers: Schema<'Papers'>;
  /** The areas of the valid ballots, in units of 0.01 m². */
  areas: readonly number[];
  draft: CountDraft;
  method: CountMethod;
  /** The number of pages of each ballot. */
  pages: number;
}>();
const emit = defineEmits<{ submitted: []; choose: [method: CountMethod] }>();

const entry = useEntry(poll.items, new Set(areas), draft, () => method);
const { position, bundle, step, confirmation } = entry;
watch(() => method, entry.resume);

const isHelpOpen = ref(false);
const enteredCount = computed(() => countEntered(draft.bundles));
const otherMethod = computed(() => (method === 'read_aloud' ? 'independent' : 'read_aloud'));
const canChangeMethod = computed(() => !papers.method && !draft.bundles.some(({ otherCode }) => otherCode));

const heading = computed(() => {
  if (step.value.kind === 'paper') return BUNDLES.paper(position.value + 1, step.value.index + 1);
  return step.value.kind === 'submit' ? SUBMIT.heading : BUNDLES.complete(position.value + 1);
});

function turnBundle(event: KeyboardEvent, offset: number): void {
  if (event.isComposing) return;

  event.preventDefault();
  entry.openBundle(position.value + offset);
}

function openPaper(bundleIndex: number, paperIndex?: number): void {
  entry.openBundle(bundleIndex);
  if (paperIndex !== undefined) entry.openPaper(paperIndex);
}

function finishSubmitting(): void {
  // The server's comparison replaces the confirmation of the last bundle.
  entry.openBundle(draft.bundles.length);
  emit('submitted');
}

function changeWithUndo(change: () => void, message: Bilingual): void {
  const index = position.value;
  const before = bundle.value;
  change();

  const after = bundle.value;
  tell(message, () => {
    // Restoring the bundle would erase any ballot that has been typed since.
    if (draft.bundles[index] !== after) {
      tell(BUNDLES.tooLateToUndo);
    } else {
      draft.save(index, before);
      entry.openBundle(index);
    }
    return Promise.resolve();
  });
}
</script>

<template>
  <CountHead
    :heading="heading"
    :note="BUNDLES.kept"
    :confirmation="confirmation"
    :progress="BUNDLES.progress(enteredCount, areas.length)"
    :part="enteredCount"
    :whole="areas.length"
  />
  <p v-if="enteredCount === 0 && areas.length > 0 && !papers.recount" class="panel">
    {{ t((hasSignedBallots() ? BUNDLES.prepareSigned : BUNDLES.prepare)(areas.length, BUNDLE_SIZE, pages)) }}
  </p>
  <p class="count-method">
    {{ t(METHODS[method].how) }}
    <button v-if="canChangeMethod" type="button" class="quiet" @click="$emit('choose', otherMethod)">
      {{ t(METHODS[otherMethod].choose) }}
    </button>
  </p>
  <div class="count-columns" @keydown.page-up="turnBundle($event, -1)" @keydown.page-down="turnBundle($event, 1)">
    <BundleList :bundles="draft.bundles" :position="position" @open="entry.openBundle" />
    <SubmitPart
      v-if="step.kind === 'submit'"
      :poll="poll"
      :papers="papers"
      :areas="areas"
      :bundles="draft.bundles"
      :method="method"
      :has-just-agreed="confirmation !== undefined"
      @open="openPaper"
      @submitted="finishSubmitting"
    />
    <template v-else>
      <EntryForm :entry="entry" :method="method" @remove="changeWithUndo(entry.removePaper, BUNDLES.removed)" />
      <BundlePapers :bundle="bundle" :current="step.kind === 'paper' ? step.index : -1" @open="entry.openPaper" />
    </template>
  </div>
  <FoldPart
    v-if="step.kind !== 'submit'"
    :title="t(HELP.title)"
    @toggle="isHelpOpen = ($event.target as HTMLDetailsElement).open"
  >
    <p>{{ t(HELP.skipped) }}</p>
    <p>{{ t(HELP.writeIn) }}</p>
    <p v-if="pages > 1">{{ t(HELP.missingPage(pages)) }}</p>
    <p v-if="!hasSignedBallots()">{{ t(HELP.emptyEnvelope) }}</p>
    <MissingAreas v-if="isHelpOpen" :areas="areas" :bundles="draft.bundles" />
    <p>
      <button type="button" class="button danger" @click="changeWithUndo(entry.clearBundle, BUNDLES.cleared)">
        {{ t(BUNDLES.clear) }}
      </button>
    </p>
  </FoldPart>
</template>
