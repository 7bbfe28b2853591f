<script setup lang="ts">
/** Lists each voter with all their flats, to show which flats are combined into one vote. */
import { area, people, room } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import ListTable from '../parts/ListTable.vue';
import { useCommunity } from '../parts/place.ts';
import { bracketed } from '../words.ts';
import FlatLink from './FlatLink.vue';
import NoRoll from './NoRoll.vue';
import RollTabs from './RollTabs.vue';
import { flatsOf, newestVersion, votingTotals } from './voters.ts';
import { RULE, TEXTS, versionName, weight } from './words.ts';

const { community } = defineProps<{ community: string }>();
const newest = useQuery(async () => ({ version: await newestVersion(community) }));
const { roles } = useCommunity();
const mayViewFlats = roles.value.some((role) => role !== 'auditor' && role !== 'operator');

const path = (version: string): string => `/api/v1/communities/${community}/roll/versions/${version}/voters`;
const loadPage = (version: string, query: ListQuery) =>
  api.GET('/api/v1/communities/{community}/roll/versions/{version}/voters', {
    params: { path: { community, version }, query: { limit: 100, ...query } },
  });
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <RollTabs />
  <p class="soft">{{ t(RULE) }}</p>
  <AskedPart v-slot="{ value: { version } }" :asked="newest">
    <NoRoll v-if="!version" />
    <template v-else>
      <p>
        {{ t(versionName(version.number)) }} · {{ t(TEXTS.total) }}
        {{ t(people(votingTotals(version).people)) }} ·
        {{ t(area(votingTotals(version).area_centi_m2)) }}
      </p>
      <ListFrame
        v-slot="{ rows }"
        :page="(query) => loadPage(version!.id, query)"
        :search="t(TEXTS.findVoter)"
        :states="{ several: TEXTS.several, all: TEXTS.everybody }"
        :orders="{ number: TEXTS.byRoom, most_units: TEXTS.byUnits, largest: TEXTS.byArea }"
        :sheet="{ path: path(version.id), name: `${t(TEXTS.voters)} ${t(versionName(version.number))}` }"
      >
        <ListTable :headings="[TEXTS.owner, TEXTS.units]">
          <tr v-for="voter in rows" :key="voter.number">
            <td class="voter-sum">
              <strong lang="zh-CN">{{ voter.name }}</strong>
              <br />
              {{ t(weight(flatsOf(voter))) }} · {{ t(area(voter.area_centi_m2)) }}
            </td>
            <td>
              <ul class="flats">
                <li v-for="unit in voter.units" :key="unit.building + unit.stair + unit.room">
                  <FlatLink v-if="mayViewFlats" :flat="unit" />
                  <span v-else>{{ t(room(unit)) }}</span>
                  <small v-if="!unit.counts">{{ t(bracketed(TEXTS.noArea)) }}</small>
                </li>
              </ul>
            </td>
          </tr>
        </ListTable>
      </ListFrame>
    </template>
  </AskedPart>
</template>
