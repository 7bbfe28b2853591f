<script setup lang="ts">
/** The counting screen: the progress, the current bundle, and the current ballot in large type. */
import { computed, ref, useId, useTemplateRef, watch } from 'vue';
import FoldPart from '../../../base/parts/FoldPart.vue';
import ShareMeter from '../../../base/parts/ShareMeter.vue';
import type { Schema } from '../../../base/query.ts';
import { t } from '../../../i18n/index.ts';
import { tell } from '../../told.ts';
import { playVerdict } from '../sound.ts';
import { BUNDLE_SIZE, hasUsedCode, listEntered } from './bundle.ts';
import BundleList from './BundleList.vue';
import BundlePapers from './BundlePapers.vue';
import type { CountDraft } from './count-draft.ts';
import { useEntry } from './entry.ts';
import { readPaper, splitLine, writeExample } from './line.ts';
import MissingAreas from './MissingAreas.vue';
import SubmitPart from './SubmitPart.vue';
import { BUNDLES, SUBMIT } from './words.ts';

const { poll, areas, draft } = defineProps<{
  poll: Schema<'Poll'>;
  papers: Schema<'Papers'>;
  /** The areas of the valid ballots, in units of 0.01 m². */
  areas: readonly number[];
  draft: CountDraft;
}>();
const emit = defineEmits<{ submitted: [] }>();

const { items } = poll;
const knownAreas = new Set(areas);
const entry = useEntry(items, knownAreas, draft);
const { position, bundle, step, comparison, text, error, confirmation } = entry;

const id = useId();
const input = useTemplateRef<HTMLInputElement>('input');
const isHelpOpen = ref(false);
const enteredCount = computed(() => draft.bundles.reduce((sum, other) => sum + listEntered(other).length, 0));
const readings = computed(() => readPaper(items, knownAreas, splitLine(items, text.value)));
/** The code is hidden at first, or the teller could copy it from the screen instead of the cover. */
const showsCode = computed(() => step.value.kind === 'write' || hasUsedCode(bundle.value));

const heading = computed(() => {
  if (step.value.kind === 'paper') return BUNDLES.paper(position.value + 1, step.value.index + 1);
  return step.value.kind === 'submit' ? SUBMIT.heading : BUNDLES.complete(position.value + 1);
});

function selectLine(): void {
  input.value?.focus();
  input.value?.select();
}
watch([input, step], selectLine, { flush: 'post' });

function accept(): void {
  playVerdict(entry.accept());
  selectLine();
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

function clearBundle(): void {
  const index = position.value;
  const before = bundle.value;
  entry.clearBundle();

  tell(BUNDLES.cleared, () => {
    draft.save(index, before);
    entry.openBundle(index);
    return Promise.resolve();
  });
}
</script>

<template>
  <section class="card count-head">
    <div class="grow">
      <h2 aria-live="polite">{{ t(heading) }}</h2>
      <p role="status" :class="{ 'is-good': confirmation }">{{ t(confirmation ?? BUNDLES.kept) }}</p>
    </div>
    <div class="count-progress">
      <b>{{ t(BUNDLES.progress(enteredCount, areas.length)) }}</b>
      <ShareMeter :part="enteredCount" :whole="areas.length" />
    </div>
  </section>
  <p v-if="enteredCount === 0 && areas.length > 0 && !papers.recount" class="panel">
    {{ t(BUNDLES.prepare(areas.length, BUNDLE_SIZE)) }}
  </p>
  <div
    class="count-columns"
    @keydown.page-up.prevent="entry.openBundle(position - 1)"
    @keydown.page-down.prevent="entry.openBundle(position + 1)"
  >
    <BundleList :bundles="draft.bundles" :position="position" @open="entry.openBundle" />
    <SubmitPart
      v-if="step.kind === 'submit'"
      :poll="poll"
      :papers="papers"
      :areas="areas"
      :bundles="draft.bundles"
      :has-just-agreed="confirmation !== undefined"
      @open="openPaper"
      @submitted="finishSubmitting"
    />
    <template v-else>
      <form class="card count-entry" @submit.prevent="accept">
        <p v-if="comparison && comparison.kind !== 'same'" class="panel warn" role="alert">
          <b v-if="comparison.kind === 'one'">{{ t(BUNDLES.oneDiffers(comparison.index + 1)) }}</b>
          <b v-else>{{ t(comparison.kind === 'several' ? BUNDLES.severalDiffer : BUNDLES.miscopied) }}</b>
          <template v-if="comparison.kind !== 'miscopied'">
            {{ t(step.kind === 'paper' ? BUNDLES.checkPaper : BUNDLES.askColleague) }}
          </template>
        </p>
        <div class="field" :class="{ wrong: error }">
          <label :for="id">{{ t(step.kind === 'paper' ? BUNDLES.line : BUNDLES[step.kind]) }}</label>
          <div class="count-line">
            <input
              :id="id"
              ref="input"
              v-model="text"
              type="text"
              maxlength="1000"
              autocomplete="off"
              spellcheck="false"
              :aria-invalid="error ? true : undefined"
              @input="error = undefined"
              @keydown.up.prevent="entry.movePaper(-1)"
              @keydown.down.prevent="entry.movePaper(1)"
            />
            <button type="submit" class="button main">{{ t(BUNDLES.accept) }}</button>
          </div>
          <p v-if="error" class="complaint" role="alert">✗ {{ t(error) }}</p>
          <p v-if="step.kind === 'paper'" class="count-example">
            {{ t(BUNDLES.example) }}
            <code>{{ writeExample(items) }}</code>
            {{ t(BUNDLES.lineHint) }}
          </p>
          <p v-else-if="step.kind === 'compare' && !comparison">{{ t(BUNDLES.compareHint) }}</p>
        </div>
        <dl v-if="step.kind === 'paper'" class="count-echo">
          <div v-for="({ title, hint, words }, part) in readings" :key="part">
            <dt>{{ t(title) }}</dt>
            <dd>
              <b v-for="(word, index) in words" :key="index">{{ t(word) }}</b>
              <span v-if="words.length === 0" class="soft">{{ t(hint) }}</span>
            </dd>
          </div>
        </dl>
        <p v-else-if="showsCode">
          {{ t(BUNDLES.ownCode) }}<b class="check-code">{{ bundle.code }}</b>
        </p>
        <p class="hint">{{ t(BUNDLES.keys) }}</p>
      </form>
      <BundlePapers
        :items="items"
        :bundle="bundle"
        :current="step.kind === 'paper' ? step.index : -1"
        @open="entry.openPaper"
      />
    </template>
  </div>
  <FoldPart
    v-if="step.kind !== 'submit'"
    :title="t(BUNDLES.trouble)"
    @toggle="isHelpOpen = ($event.target as HTMLDetailsElement).open"
  >
    <p>{{ t(BUNDLES.emptyEnvelope) }}</p>
    <MissingAreas v-if="isHelpOpen" :areas="areas" :bundles="draft.bundles" />
    <button type="button" class="button danger" @click="clearBundle">{{ t(BUNDLES.clear) }}</button>
  </FoldPart>
</template>
