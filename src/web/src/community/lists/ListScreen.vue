<script setup lang="ts">
/**
 * `#/lists/ID` shows a consultation and its form to everyone. `#/lists/ID/own` signs the owner in and shows their
 * response and receipt. Input is preserved between the two screens and across reloads.
 */
import { fetchJson } from '../../base/api.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { orNone, useQuery } from '../../base/query.ts';
import { path, type Community } from '../community.ts';
import { toNamedList } from './list.ts';
import './lists.css';
import ResponseScreen from './ResponseScreen.vue';

defineOptions({ inheritAttrs: false });
const { subpath } = defineProps<{ community: Community; subpath: string }>();
const [id = '', view] = subpath.split('/');
const listQuery = useQuery(async () => {
  const list = toNamedList(await fetchJson(path(`lists/${encodeURIComponent(id)}`), { fresh: true }));
  // Load the costs with the consultation, so that nobody can vote before seeing the price.
  const shares =
    list.purpose === 'signed_vote' ? await orNone(fetchJson(path(`lists/${list.id}/shares`), { fresh: true })) : null;
  return { list, shares };
});
</script>

<template>
  <AskedPart v-slot="{ value: { list, shares } }" :asked="listQuery">
    <ResponseScreen
      :list="list"
      :shares="shares"
      :community="community"
      :is-own="view === 'own'"
      @outdated="listQuery.again()"
    />
  </AskedPart>
</template>
