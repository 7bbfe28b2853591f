<script setup lang="ts">
/** Flats whose owners recommend somebody: typed one by one, found on the published roll, shown with the masked name. */
import { ref, shallowRef, useId } from 'vue';
import type { Refused } from '../../base/api.ts';
import type { Said } from '../../audit/said.ts';
import { asRefused } from '../../base/asked.ts';
import { room } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { api, read } from '../client.ts';
import { T } from './form-words.ts';
import type { Recommender } from './paper.ts';

const { community, poll, wrong } = defineProps<{ community: string; poll: string; wrong: string | undefined }>();
const chosen = defineModel<readonly Recommender[]>({ required: true });
const typed = ref('');
/** Why no flat was found by what was typed. */
const missing = shallowRef<Said>();
const busy = ref(false);
const problem = shallowRef<Refused>();
const id = useId();

let version: string | undefined;
/** The version of the roll that was published for the poll, with the corrections since. */
async function published(): Promise<string | undefined> {
  const [{ roll }, { items }] = await Promise.all([
    read(api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path: { community, poll } } })),
    read(
      api.GET('/api/v1/communities/{community}/roll/versions', {
        params: { path: { community }, query: { limit: 200 } },
      }),
    ),
  ]);
  // Newest first.
  let at = items.findIndex(({ digest }) => digest === roll?.digest);
  while (at > 0 && items[at - 1]?.origin === 'amendment') at -= 1;
  return items[at]?.id;
}

async function add(): Promise<void> {
  const q = typed.value.trim();
  if (q === '' || busy.value) return;
  busy.value = true;
  problem.value = undefined;
  try {
    version ??= await published();
    const path = { community, version: version ?? '' };
    const { items } = version
      ? await read(
          api.GET('/api/v1/communities/{community}/roll/versions/{version}/voters', {
            params: { path, query: { q, limit: 2 } },
          }),
        )
      : { items: [] };
    const [voter] = items;
    missing.value = items.length === 1 ? undefined : voter ? T.severalFlats : T.noFlat;
    if (!voter || missing.value) return;
    const words = `${voter.units.map((unit) => room(unit).zh).join('、')} ${voter.name}`;
    if (!chosen.value.some(({ number }) => number === voter.number))
      chosen.value = [...chosen.value, { number: voter.number, words }];
    typed.value = '';
  } catch (reason) {
    problem.value = asRefused(reason);
  } finally {
    busy.value = false;
  }
}
</script>

<template>
  <div class="field" :class="{ wrong: wrong || missing }">
    <label :for="id">{{ say(T.recommenders) }}</label>
    <p :id="`${id}-hint`" class="hint">{{ say(T.recommendersHint) }}</p>
    <ul v-if="chosen.length > 0">
      <li v-for="own in chosen" :key="own.number">
        <span lang="zh-CN">{{ own.words }}</span>
        <button
          type="button"
          class="small-button"
          :aria-label="`${say(T.remove)} ${own.words}`"
          @click="chosen = chosen.filter(({ number }) => number !== own.number)"
          >{{
            say(T.remove)
          }}</button
        >
      </li>
    </ul>
    <p class="beside">
      <input
        :id="id"
        v-model="typed"
        type="text"
        maxlength="60"
        autocomplete="off"
        :aria-invalid="wrong || missing ? true : undefined"
        :aria-describedby="`${id}-hint`"
        @keydown.enter.prevent="add"
      />
      <button type="button" class="small-button" :disabled="busy" @click="add">{{ say(T.add) }}</button>
    </p>
    <p v-if="missing || wrong || problem" class="complaint" role="alert"
      ><span aria-hidden="true">✗ </span>{{ problem?.message ?? (missing ? say(missing) : wrong) }}</p
    >
  </div>
</template>
