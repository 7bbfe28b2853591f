<script setup lang="ts">
/** Collects the flats whose owners recommend a nominee, looking each one up on the published roll. */
import { room } from '../../base/figures.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import type { ListedVoter } from '../parts/listed-voter.ts';
import VotersField from '../parts/VotersField.vue';
import { readPoll } from '../polls.ts';
import { TEXTS } from './form-words.ts';

const { community, poll } = defineProps<{ community: string; poll: string; wrong: string | undefined }>();
const recommenders = defineModel<readonly ListedVoter[]>({ required: true });

let version: string | undefined;
/** Finds the version of the roll that was published for this poll, including later corrections. */
async function findPublishedVersion(): Promise<string | undefined> {
  const [{ roll }, { items }] = await Promise.all([
    readPoll({ community, poll }),
    api.GET('/api/v1/communities/{community}/roll/versions', {
      params: { path: { community }, query: { limit: 200 } },
    }),
  ]);

  // The versions are listed newest first.
  let index = items.findIndex(({ digest }) => digest === roll?.digest);
  while (index > 0 && items[index - 1]?.origin === 'amendment') index -= 1;
  return items[index]?.id;
}

async function search(q: string): Promise<ListedVoter[]> {
  version ??= await findPublishedVersion();
  if (!version) return [];

  const { items } = await api.GET('/api/v1/communities/{community}/roll/versions/{version}/voters', {
    params: { path: { community, version }, query: { q, limit: 2 } },
  });
  return items.map(({ number, units, name }) => {
    const flats = units.map((unit) => t(room(unit))).join(t(bilingual('、', '; ')));
    return { number, words: `${flats} ${name}` };
  });
}
</script>

<template>
  <VotersField v-model="recommenders" :label="t(TEXTS.recommenders)" :wrong="wrong" :search="search" />
</template>
