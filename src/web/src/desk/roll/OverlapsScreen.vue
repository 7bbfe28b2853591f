<script setup lang="ts">
/** Lists pairs of voters who share some owners, with the reason why each pair counts as two votes. */
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { api, read } from '../client.ts';
import { isInGroup, usePlace } from '../work.ts';
import NoRoll from './NoRoll.vue';
import OverlapCard from './OverlapCard.vue';
import RollTabs from './RollTabs.vue';
import { staffNames } from './staff.ts';
import { newestVersion } from './voters.ts';
import { T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const newest = ask(async () => ({ version: await newestVersion(community) }));
const names = ask(() => staffNames(community));
const mayDecide = isInGroup(usePlace().community.value);

const loadPage = (version: string, cursor: string | undefined) =>
  read(
    api.GET('/api/v1/communities/{community}/roll/versions/{version}/overlaps', {
      params: { path: { community, version }, query: { ...(cursor && { cursor }) } },
    }),
  );
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <RollTabs :community="community" />
  <AskedPart v-slot="{ value: { version } }" :asked="newest">
    <NoRoll v-if="!version" :community="community" />
    <MoreRows v-else :page="(cursor) => loadPage(version!.id, cursor)">
      <template #default="{ rows }">
        <p class="soft">{{ say(T.overlapsNote) }}</p>
        <OverlapCard
          v-for="overlap in rows"
          :key="overlap.pair"
          :community="community"
          :version="version.id"
          :overlap="overlap"
          :names="names.value"
          :may-decide="mayDecide"
        />
      </template>
      <template #none><p class="empty">{{ say(T.noOverlap) }}</p></template>
    </MoreRows>
  </AskedPart>
</template>
