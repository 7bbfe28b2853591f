<script setup lang="ts">
/** The trustees' names, and how many of them are needed for the count. The enclosing form calls `appoint`. */
import { computed, useId } from 'vue';
import type { Form } from '../../base/form.ts';
import { useQuery } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import { readHandover } from '../next-vote/handover.ts';
import { TEXTS as NEXT } from '../next-vote/words.ts';
import { rememberTrusteeLinks } from './links.ts';
import './opening.css';
import type { Preparation } from './steps.ts';
import { TEXTS } from './words.ts';

const { preparation, isOptional } = defineProps<{
  preparation: Preparation;
  wrong: Readonly<Record<string, string>>;
  /** If so, the fields start empty and may stay empty. */
  isOptional?: boolean;
}>();
const { community, id: poll, began_from: beganFrom, items } = preparation.poll;
const currentNames = isOptional ? [] : (preparation.trustees?.trustees.map(({ name }) => name) ?? []);
const MAX_TRUSTEES = 32;

const id = useId();
const { fields, clear } = useDraft(`trustees/${poll}`, {
  names: currentNames.length > 0 ? currentNames : ['', '', ''],
  threshold: 0,
});
const enteredNames = computed(() => fields.names.map((name) => name.trim()).filter(Boolean));

const isProposed = useQuery(async () => {
  const trustees = beganFrom ? (await readHandover(community, beganFrom)).trustees : undefined;
  if (!trustees) return false;

  if (enteredNames.value.length === 0)
    Object.assign(fields, { names: [...trustees.names], threshold: trustees.needed });
  // Compare the names, because a reopened dialog restores them from the draft.
  return enteredNames.value.join('\n') === trustees.names.join('\n');
});

const candidates = items.flatMap((item) => (item.type === 'committee' ? item.candidates : []));
const removeSpaces = (typed: string): string => typed.replace(/\s/g, '');
const namesakes = computed(() =>
  enteredNames.value.filter((typed) => candidates.some(({ name }) => removeSpaces(name) === removeSpaces(typed))),
);
const formatCandidateWarning = (names: readonly string[]): Bilingual =>
  bilingual(
    `“${names.join('、')}”和候选人同名。是同一个人的，请换一位：候选人不应保管开票的钥匙。`,
    'A trustee has the same name as a candidate. If they are the same person, choose someone else. Candidates should not hold a key.',
  );

/** The possible thresholds, from a majority to all trustees. With fewer than three, all are always required. */
const thresholds = computed(() => {
  const all = enteredNames.value.length;
  const majority = Math.floor(all / 2) + 1;
  return all < 3 ? [] : Array.from({ length: all - majority + 1 }, (_, index) => majority + index);
});
const needed = computed({
  get: () =>
    thresholds.value.includes(fields.threshold) ? fields.threshold : (thresholds.value[0] ?? enteredNames.value.length),
  set: (value) => (fields.threshold = value),
});

/** Appoints whoever was entered. `anew` allows it to discard the keys of the current trustees. */
async function appoint(key: Form['key'], anew = false): Promise<void> {
  const all = enteredNames.value;
  if (isOptional && all.length === 0) return;

  const usesThreshold = needed.value < all.length;
  const body = {
    ...(usesThreshold ? { members: all, threshold: needed.value } : { singles: all }),
    anew,
  };
  const created = await api.POST('/api/v1/communities/{community}/polls/{poll}/trustees', {
    params: { path: { community, poll }, header: key(body) },
    body,
  });

  clear();
  rememberTrusteeLinks(poll, created.links);
}
defineExpose({ appoint });

const describeThreshold = (count: number) => bilingual(`${count} 位`, `${count} of them`);
</script>

<template>
  <p>{{ t(TEXTS.who) }}</p>
  <p v-if="isProposed.value" class="panel">{{ t(NEXT.trusteesProposed) }}</p>
  <fieldset class="field" :class="{ wrong: wrong['singles'] ?? wrong['members'] }">
    <legend>{{ t(TEXTS.names) }}</legend>
    <p v-for="(_, index) in fields.names" :key="index" class="entry-line">
      <input
        v-model="fields.names[index]"
        type="text"
        maxlength="40"
        :required="index === 0 && !isOptional"
        :aria-label="`${t(TEXTS.trustee)} ${index + 1}`"
        autocomplete="off"
      />
      <button
        v-if="fields.names.length > 1"
        type="button"
        class="small-button"
        tabindex="-1"
        :aria-label="`${t(TEXTS.drop)} ${index + 1}`"
        @click="fields.names.splice(index, 1)"
      >
        {{ t(TEXTS.drop) }}
      </button>
    </p>
    <p v-if="wrong['singles'] ?? wrong['members']" class="complaint">✗ {{ wrong['singles'] ?? wrong['members'] }}</p>
    <button v-if="fields.names.length < MAX_TRUSTEES" type="button" class="small-button" @click="fields.names.push('')">
      {{ t(TEXTS.more) }}
    </button>
  </fieldset>
  <p v-if="namesakes.length > 0" class="panel warn" role="alert">{{ t(formatCandidateWarning(namesakes)) }}</p>
  <p v-if="enteredNames.length === 1 || enteredNames.length === 2" class="panel warn">
    {{ t(enteredNames.length === 1 ? TEXTS.oneNote : TEXTS.twoNote) }}
  </p>
  <fieldset v-if="thresholds.length > 0" class="field">
    <legend>{{ t(TEXTS.threshold) }}</legend>
    <p class="hint">{{ t(TEXTS.thresholdHint) }}</p>
    <div>
      <label v-for="count in thresholds" :key="count" class="choice">
        <input v-model="needed" type="radio" :name="id" :value="count" />
        <span>
          {{ t(describeThreshold(count)) }}
          <small v-if="count === thresholds[0]">{{ t(TEXTS.advised) }}</small>
          <small v-else-if="count === enteredNames.length">{{ t(TEXTS.allHint) }}</small>
        </span>
      </label>
    </div>
  </fieldset>
</template>
