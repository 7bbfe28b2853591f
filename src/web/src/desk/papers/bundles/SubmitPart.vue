<script setup lang="ts">
/** The last step of a teller's count, and the only one that sends anything: the grand totals. */
import { computed, useTemplateRef, watch } from 'vue';
import { useForm } from '../../../base/form.ts';
import type { Schema } from '../../../base/query.ts';
import { t } from '../../../i18n/index.ts';
import { api } from '../../client.ts';
import { listDifferingLines } from '../lines.ts';
import { addPapers, listQuestions, readArea } from '../tally.ts';
import { balanceAreas, listEntered, stateOf, type Bundle } from './bundle.ts';
import MissingAreas from './MissingAreas.vue';
import { BUNDLES, SUBMIT } from './words.ts';

const { poll, papers, areas, bundles } = defineProps<{
  poll: Schema<'Poll'>;
  papers: Schema<'Papers'>;
  areas: readonly number[];
  bundles: readonly Bundle[];
  /** Whether the teller got here by matching a bundle's code, which makes earlier differences old news. */
  hasJustAgreed: boolean;
}>();
const emit = defineEmits<{ open: [bundle: number, paper?: number]; submitted: [] }>();

const states = computed(() => bundles.map(stateOf));
const unsettled = computed(() =>
  states.value.flatMap((state, index) => (state === 'written' || state === 'agreed' ? [] : [index])),
);
const suspects = computed(() => {
  const { surplus } = balanceAreas(areas, bundles);
  return bundles.flatMap((entered, bundle) =>
    entered.papers.flatMap((line, paper) =>
      surplus.includes(readArea(line?.[0] ?? '') ?? 0) ? [{ bundle, paper }] : [],
    ),
  );
});
/** Whoever compared the codes submits first, so that the server never receives two counts that differ by a ballot. */
const isCompared = computed(() => papers.entered.length > 0 || !states.value.includes('written'));
/** Tellers who worked side by side have each compared some bundles, so they must not be told to wait for each other. */
const isShared = computed(() => states.value.includes('agreed'));

const card = useTemplateRef<HTMLElement>('card');
const button = useTemplateRef<HTMLElement>('button');
watch([card, button], () => (button.value ?? card.value)?.focus(), { flush: 'post' });

/** Finds the title for a JSON pointer such as `/questions/2/blank`. */
const nameQuestion = (pointer: string): string | undefined =>
  poll.items.flatMap(listQuestions)[Number(pointer.split('/')[2])]?.title;

const { sending, problem, send } = useForm();

async function submit(): Promise<void> {
  const { valid, void: voided, duplicate, unused } = papers.balance;
  const body = {
    pile: { valid, void: voided, duplicate, unused },
    questions: addPapers(poll.items, bundles.flatMap(listEntered)),
  };

  // An idempotency key would make the server keep a digest of the totals. A repeat is refused anyway.
  await send(async () => {
    await api.POST('/api/v1/communities/{community}/polls/{poll}/papers/tally', {
      params: { path: { community: poll.community, poll: poll.id } },
      body,
    });
  });
  emit('submitted');
}
</script>

<template>
  <section ref="card" class="card count-submit" tabindex="-1">
    <div v-if="papers.differences.length > 0 && !papers.own_step && !hasJustAgreed" class="panel warn" role="status">
      <p>{{ t(SUBMIT.differ) }}</p>
      <ul>
        <li v-for="{ title, name, pointer } in listDifferingLines(poll.items, papers.differences)" :key="pointer">
          <span lang="zh-CN">{{ title }}</span> · {{ t(name) }}
        </li>
      </ul>
    </div>
    <p v-if="papers.own_step" class="panel good" role="status">✓ {{ t(SUBMIT.submitted) }}</p>
    <template v-else-if="unsettled.length > 0">
      <p>{{ t(unsettled.every((index) => states[index] === 'needs_code') ? SUBMIT.needsCode : SUBMIT.unfinished) }}</p>
      <p class="actions">
        <button v-for="index in unsettled" :key="index" type="button" class="button" @click="$emit('open', index)">
          {{ t(BUNDLES.name(index + 1)) }}
        </button>
      </p>
      <p v-if="states.includes('differs')">{{ t(BUNDLES.askColleague) }}</p>
    </template>
    <template v-else>
      <p v-if="!isCompared">{{ t(isShared ? SUBMIT.askFirst : SUBMIT.wait) }}</p>
      <template v-if="suspects.length > 0">
        <p class="panel warn">{{ t(SUBMIT.surplus) }}</p>
        <p class="actions">
          <button
            v-for="({ bundle, paper }, index) in suspects"
            :key="index"
            type="button"
            class="button"
            @click="$emit('open', bundle, paper)"
          >
            {{ t(BUNDLES.paper(bundle + 1, paper + 1)) }}
          </button>
        </p>
        <MissingAreas :areas="areas" :bundles="bundles" />
      </template>
      <template v-else-if="isCompared">
        <p>{{ t(SUBMIT.ready) }}</p>
        <button ref="button" type="button" class="button main" :disabled="sending" @click="submit">
          {{ t(SUBMIT.submit) }}
        </button>
      </template>
      <p v-else class="actions">
        <button type="button" class="button" @click="$emit('open', states.indexOf('written'))">
          {{ t(SUBMIT.compareNow) }}
        </button>
        <button type="button" :class="isShared ? 'button' : 'quiet'" :disabled="sending" @click="submit">
          {{ t(SUBMIT.submitFirst) }}
        </button>
      </p>
      <div v-if="problem" class="panel bad" role="alert" tabindex="-1">
        <p v-if="problem.fields.length === 0">{{ problem.message }}</p>
        <p v-for="({ pointer, detail }, index) in problem.fields" :key="index">
          <b lang="zh-CN">{{ nameQuestion(pointer) }}</b>
          {{ detail }}
        </p>
      </div>
    </template>
  </section>
</template>
