<script setup lang="ts">
/** Lists pairs of voters who share some owners, with the reason why each pair counts as two votes. */
import AskedPart from '../../base/parts/AskedPart.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { useCommunity } from '../parts/place.ts';
import NextTaskLink from '../today/NextTaskLink.vue';
import NoRoll from './NoRoll.vue';
import OverlapCard from './OverlapCard.vue';
import RollTabs from './RollTabs.vue';
import { staffNames } from './staff.ts';
import { newestVersion } from './voters.ts';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const newest = useQuery(async () => ({ version: await newestVersion(community) }));
const names = useQuery(() => staffNames(community));
const { isEditor } = useCommunity();

const loadPage = (version: string, cursor: string | undefined) =>
  api.GET('/api/v1/communities/{community}/roll/versions/{version}/overlaps', {
    params: { path: { community, version }, query: { ...(cursor && { cursor }) } },
  });
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <RollTabs />
  <AskedPart v-slot="{ value: { version } }" :asked="newest">
    <NoRoll v-if="!version" />
    <MoreRows v-else :page="(cursor) => loadPage(version!.id, cursor)">
      <template #default="{ rows }">
        <p class="soft">{{ t(TEXTS.overlapsNote) }}</p>
        <OverlapCard
          v-for="overlap in rows"
          :key="overlap.pair"
          :version="version.id"
          :overlap="overlap"
          :names="names.value"
        />
        <NextTaskLink v-if="isEditor" />
      </template>
      <template #none><p class="empty">{{ t(TEXTS.noOverlap) }}</p></template>
    </MoreRows>
  </AskedPart>
</template>
