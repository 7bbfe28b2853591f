<script setup lang="ts">
/** Lists each voter with all their flats, to show which flats are combined into one vote. */
import { ask } from '../../base/asked.ts';
import { area, people, room } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { api, read } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import { rolesIn, usePlace } from '../work.ts';
import { bracketed } from '../words.ts';
import { linkToFlat } from './flats.ts';
import NoRoll from './NoRoll.vue';
import RollTabs from './RollTabs.vue';
import { flatsOf, newestVersion, type Version } from './voters.ts';
import { RULE, T, versionName, weight } from './words.ts';

const { community } = defineProps<{ community: string }>();
const newest = ask(async () => ({ version: await newestVersion(community) }));
const context = usePlace();
const mayViewFlats = rolesIn(context.community.value).some((role) => role !== 'auditor' && role !== 'operator');

const path = (version: string): string => `/api/v1/communities/${community}/roll/versions/${version}/voters`;
const loadPage = (version: string, query: ListQuery) =>
  read(
    api.GET('/api/v1/communities/{community}/roll/versions/{version}/voters', {
      params: { path: { community, version }, query: { limit: 100, ...query } },
    }),
  );
const totals = ({ parking_counts, with_parking, without_parking }: Version) =>
  parking_counts ? with_parking : without_parking;
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <RollTabs :community="community" />
  <p class="soft">{{ say(RULE) }}</p>
  <AskedPart v-slot="{ value: { version } }" :asked="newest">
    <NoRoll v-if="!version" :community="community" />
    <template v-else>
      <p
        >{{ say(versionName(version.number)) }} · {{ say(T.total) }} {{ say(people(totals(version).people)) }} ·
        {{ say(area(totals(version).area_centi_m2)) }}</p
      >
      <ListFrame
        v-slot="{ rows }"
        :page="(query) => loadPage(version!.id, query)"
        :search="say(T.findVoter)"
        :states="[
          { value: 'several', name: say(T.several) },
          { value: 'all', name: say(T.everybody) },
        ]"
        :orders="[
          { value: 'number', name: say(T.byRoom) },
          { value: 'most_units', name: say(T.byUnits) },
          { value: 'largest', name: say(T.byArea) },
        ]"
        :sheet="{ path: path(version.id), name: `${say(T.voters)} ${say(versionName(version.number))}` }"
      >
        <div class="scroll">
          <table class="list">
            <thead>
              <tr>
                <th>{{ say(T.owner) }}</th>
                <th>{{ say(T.units) }}</th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="voter in rows" :key="voter.number">
                <td class="voter-sum">
                  <strong lang="zh-CN">{{ voter.name }}</strong><br />
                  {{ say(weight(flatsOf(voter))) }} · {{ say(area(voter.area_centi_m2)) }}
                </td>
                <td>
                  <ul class="flats">
                    <li v-for="unit in voter.units" :key="unit.building + unit.stair + unit.room">
                      <component
                        :is="mayViewFlats ? 'RouterLink' : 'span'"
                        :to="mayViewFlats ? linkToFlat(community, unit) : undefined"
                        >{{
                          say(room(unit))
                        }}</component
                      >
                      <small v-if="!unit.counts">{{ say(bracketed(T.noArea)) }}</small>
                    </li>
                  </ul>
                </td>
              </tr>
            </tbody>
          </table>
        </div>
      </ListFrame>
    </template>
  </AskedPart>
</template>
