<script setup lang="ts">
/** The field for a ballot's line or a bundle's code, with the echo of the ballot. */
import { computed, nextTick, useId, useTemplateRef, watch } from 'vue';
import CodeField from '../../../base/CodeField.vue';
import { t } from '../../../i18n/index.ts';
import { playVerdict } from '../sound.ts';
import { ALOUD } from './aloud-words.ts';
import { hasUsedCode, stateOf, type CountMethod } from './bundle.ts';
import type { Entry } from './entry.ts';
import { typeKeypadDigit, typeTabAsSpace } from './keys.ts';
import { splitLine, writeExample } from './line.ts';
import PaperEcho from './PaperEcho.vue';
import { BUNDLES } from './words.ts';

const { entry, method } = defineProps<{ entry: Entry; method: CountMethod }>();
defineEmits<{ remove: [] }>();

const { items, areas, bundle, step, comparison, text, error, justSaved } = entry;
const id = useId();
const form = useTemplateRef<HTMLFormElement>('form');

const paper = computed(() => splitLine(items, text.value));
/** The reader needs time to check a ballot, so it stays on the screen until the next one's area has been typed. */
const savedPaper = computed(() =>
  justSaved.value === undefined || /\S[\s+＋]/.test(text.value) ? undefined : bundle.value.papers[justSaved.value],
);
const isStored = computed(() => step.value.kind === 'paper' && Boolean(bundle.value.papers[step.value.index]));
/** The code is hidden at first, or the teller could copy it from the screen instead of the cover. */
const showsCode = computed(() => step.value.kind === 'write' || hasUsedCode(bundle.value));

const codeLabel = computed(() => {
  if (method === 'independent') return step.value.kind === 'write' ? BUNDLES.write : BUNDLES.compare;

  const isChanged = bundle.value.writtenCode && stateOf(bundle.value) === 'needs_code';
  return isChanged ? ALOUD.rewrite : ALOUD.write;
});

/** Typing replaces a selected line, and continues one that is not. */
function focusField(shouldSelect: boolean): void {
  const field = form.value?.querySelector('input');
  field?.focus();
  if (shouldSelect) field?.select();
}
// A new field gets its value only at the end of the update, which would undo the selection.
watch([form, step], () => nextTick(() => focusField(isStored.value)), { flush: 'post' });
// A click elsewhere can be refused too, and the teller must then be able to finish her line.
watch(error, (current) => current && focusField(false), { flush: 'post' });
watch(text, () => (error.value = undefined), { flush: 'sync' });

function accept(): void {
  playVerdict(entry.accept());
  focusField(true);
}

/** An input method uses the same keys to choose among its suggestions. */
function onKey(event: KeyboardEvent): void {
  if (event.isComposing) return;

  if (event.key === 'ArrowUp') entry.movePaper(-1);
  else if (event.key === 'ArrowDown') entry.movePaper(1);
  else if (event.key === 'Escape') entry.discard();
  else return;
  event.preventDefault();
}
</script>

<template>
  <form
    ref="form"
    class="card count-entry"
    @submit.prevent="accept"
    @keydown.capture="typeKeypadDigit"
    @keydown="onKey"
  >
    <p v-if="comparison && comparison.kind !== 'same'" class="panel warn" role="alert">
      <b v-if="comparison.kind === 'one'">{{ t(BUNDLES.oneDiffers(comparison.index + 1)) }}</b>
      <b v-else-if="comparison.kind === 'miscopied'">{{ t(BUNDLES.miscopied) }}</b>
      <b v-else-if="step.kind === 'paper'">{{ t(BUNDLES.severalDiffer) }}</b>
      <template v-if="comparison.kind !== 'miscopied'">
        {{ t(step.kind === 'paper' ? BUNDLES.checkPaper : BUNDLES.askColleague) }}
      </template>
    </p>
    <div v-if="step.kind === 'paper'" class="field" :class="{ wrong: error }">
      <label :for="id">{{ t(BUNDLES.line) }}</label>
      <div class="count-line">
        <input
          :id="id"
          v-model="text"
          type="text"
          maxlength="1000"
          autocomplete="off"
          spellcheck="false"
          :aria-invalid="error ? true : undefined"
          @keydown.tab="typeTabAsSpace($event, items)"
        />
        <button type="submit" class="button main">{{ t(BUNDLES.accept) }}</button>
      </div>
      <p v-if="error" class="complaint" role="alert">✗ {{ t(error) }}</p>
      <p v-if="isStored" class="count-shift">
        <button type="button" class="quiet" @click="entry.insertPaper()">{{ t(BUNDLES.insert) }}</button>
        <button type="button" class="quiet" @click="$emit('remove')">{{ t(BUNDLES.remove) }}</button>
      </p>
      <p v-else class="count-example">
        {{ t(BUNDLES.example) }}
        <code>{{ writeExample(items) }}</code>
        {{ t(BUNDLES.lineHint) }}
      </p>
    </div>
    <template v-else>
      <div class="count-code">
        <CodeField
          v-model="text"
          :label="t(codeLabel)"
          :hint="step.kind === 'compare' && !comparison ? t(BUNDLES.compareHint) : ''"
          :wrong="error && t(error)"
          is-numeric
          optional
        />
        <button type="submit" class="button main">{{ t(BUNDLES.accept) }}</button>
      </div>
      <p v-if="showsCode" class="count-own-code">
        {{ t(BUNDLES.ownCode) }}<b class="check-code">{{ bundle.code }}</b>
      </p>
    </template>
    <PaperEcho
      v-if="savedPaper && justSaved !== undefined"
      :items="items"
      :areas="areas"
      :paper="savedPaper"
      :saved-as="justSaved + 1"
    />
    <PaperEcho v-else-if="step.kind === 'paper'" :items="items" :areas="areas" :paper="paper" />
    <p class="hint">{{ t(BUNDLES.keys) }}</p>
  </form>
</template>
