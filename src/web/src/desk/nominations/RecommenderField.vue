<script setup lang="ts">
/**
 * Collects the flats whose owners recommend a nominee. Each flat is looked up on the published roll and shown with its
 * owner's masked name.
 */
import { ref, shallowRef, useId } from 'vue';
import type { Refused } from '../../base/api.ts';
import { said, type Said } from '../../audit/said.ts';
import { asRefused } from '../../base/asked.ts';
import { room } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { api, read } from '../client.ts';
import { T } from './form-words.ts';
import type { Recommender } from './paper.ts';

const { community, poll, wrong } = defineProps<{ community: string; poll: string; wrong: string | undefined }>();
const recommenders = defineModel<readonly Recommender[]>({ required: true });
const flatInput = ref('');
/** The error to show if the input matches no flat, or more than one. */
const lookupError = shallowRef<Said>();
const busy = ref(false);
const problem = shallowRef<Refused>();
const id = useId();

let version: string | undefined;
/** Finds the version of the roll that was published for this poll, including later corrections. */
async function findPublishedVersion(): Promise<string | undefined> {
  const [{ roll }, { items }] = await Promise.all([
    read(api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path: { community, poll } } })),
    read(
      api.GET('/api/v1/communities/{community}/roll/versions', {
        params: { path: { community }, query: { limit: 200 } },
      }),
    ),
  ]);

  // The versions are listed newest first.
  let index = items.findIndex(({ digest }) => digest === roll?.digest);
  while (index > 0 && items[index - 1]?.origin === 'amendment') index -= 1;
  return items[index]?.id;
}

async function add(): Promise<void> {
  const q = flatInput.value.trim();
  if (q === '' || busy.value) return;

  busy.value = true;
  problem.value = undefined;
  try {
    version ??= await findPublishedVersion();
    const path = { community, version: version ?? '' };
    const { items } = version
      ? await read(
          api.GET('/api/v1/communities/{community}/roll/versions/{version}/voters', {
            params: { path, query: { q, limit: 2 } },
          }),
        )
      : { items: [] };

    const [voter] = items;
    lookupError.value = items.length === 1 ? undefined : voter ? T.severalFlats : T.noFlat;
    if (!voter || lookupError.value) return;

    const words = `${voter.units.map((unit) => say(room(unit))).join(say(said('、', '; ')))} ${voter.name}`;
    if (!recommenders.value.some(({ number }) => number === voter.number))
      recommenders.value = [...recommenders.value, { number: voter.number, words }];
    flatInput.value = '';
  } catch (reason) {
    problem.value = asRefused(reason);
  } finally {
    busy.value = false;
  }
}
</script>

<template>
  <div class="field" :class="{ wrong: wrong || lookupError }">
    <label :for="id">{{ say(T.recommenders) }}</label>
    <p :id="`${id}-hint`" class="hint">{{ say(T.recommendersHint) }}</p>
    <ul v-if="recommenders.length > 0">
      <li v-for="recommender in recommenders" :key="recommender.number">
        <span lang="zh-CN">{{ recommender.words }}</span>
        <button
          type="button"
          class="small-button"
          :aria-label="`${say(T.remove)} ${recommender.words}`"
          @click="recommenders = recommenders.filter(({ number }) => number !== recommender.number)"
          >{{
            say(T.remove)
          }}</button
        >
      </li>
    </ul>
    <p class="beside">
      <input
        :id="id"
        v-model="flatInput"
        type="text"
        maxlength="60"
        autocomplete="off"
        :aria-invalid="wrong || lookupError ? true : undefined"
        :aria-describedby="`${id}-hint`"
        @keydown.enter.prevent="add"
      />
      <button type="button" class="small-button" :disabled="busy" @click="add">{{ say(T.add) }}</button>
    </p>
    <p v-if="lookupError || wrong || problem" class="complaint" role="alert"
      ><span aria-hidden="true">✗ </span>{{ problem?.message ?? (lookupError ? say(lookupError) : wrong) }}</p
    >
  </div>
</template>
