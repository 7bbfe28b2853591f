<script setup lang="ts">
/** What changed on the roll between two of its versions, flat by flat. */
import { computed } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import { ask, type Schema } from '../../base/asked.ts';
import { area, room } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import { readWhole } from '../whole.ts';
import { linkToFlat } from './flats.ts';
import RollTabs from './RollTabs.vue';
import { FACETS, T, USES, versionName } from './words.ts';

const { community, version } = defineProps<{ community: string; version: string }>();
const [route, router] = [useRoute(), useRouter()];
const asked = ask(async () => {
  const list = (cursor: string | undefined) =>
    read(
      api.GET('/api/v1/communities/{community}/roll/versions', {
        params: { path: { community }, query: { limit: 200, ...(cursor && { cursor }) } },
      }),
    );
  const [own, all] = await Promise.all([
    read(
      api.GET('/api/v1/communities/{community}/roll/versions/{version}', { params: { path: { community, version } } }),
    ),
    readWhole(list),
  ]);
  return { own, older: all.filter(({ number }) => number < own.number) };
});
const since = computed(() => String(route.query['since'] ?? ''));
const choose = (event: Event): Promise<unknown> =>
  router.replace({ query: { since: (event.target as HTMLSelectElement).value } });

const page = ({ cursor }: ListQuery) =>
  read(
    api.GET('/api/v1/communities/{community}/roll/versions/{version}/changes', {
      params: {
        path: { community, version },
        query: { limit: 100, ...(since.value && { since: since.value }), ...(cursor && { cursor }) },
      },
    }),
  );
const shown = (unit: Schema<'UnitShown'>): string =>
  [unit.name, say(area(unit.area_centi_m2)), say(USES[unit.use])].join(' · ');
</script>

<template>
  <RollTabs :community="community" />
  <AskedPart v-slot="{ value: { own, older } }" :asked="asked">
    <h1>{{ say(T.heading) }} · {{ say(versionName(own.number)) }}</h1>
    <p>{{ say(moment(own.made_at)) }}<template v-if="own.reason"> · {{ say(T.why) }} {{ own.reason }}</template></p>
    <p v-if="older.length === 0" class="empty">{{ say(T.first) }}</p>
    <template v-else>
      <p v-if="older.length > 1" class="filters">
        <label for="since">{{ say(T.compare) }}</label>
        <select id="since" :value="since || older[0]?.id" @change="choose">
          <option v-for="one in older" :key="one.id" :value="one.id"
            >{{ say(versionName(one.number)) }} · {{ say(moment(one.made_at)) }}</option
          >
        </select>
      </p>
      <ListFrame :key="since" :page="page">
        <template #default="{ rows }">
          <div class="scroll">
            <table class="list">
              <thead>
                <tr>
                  <th>{{ say(T.room) }}</th>
                  <th>{{ say(T.what) }}</th>
                  <th>{{ say(T.before) }}</th>
                  <th>{{ say(T.after) }}</th>
                </tr>
              </thead>
              <tbody>
                <tr v-for="change in rows" :key="change.building + change.stair + change.room">
                  <td>
                    <RouterLink v-if="change.after" :to="linkToFlat(community, change)">{{
                      say(room(change))
                    }}</RouterLink>
                    <template v-else>{{ say(room(change)) }}</template>
                  </td>
                  <td>{{
                    !change.before
                      ? say(T.added)
                      : !change.after
                        ? say(T.removed)
                        : change.facets.map((facet) => say(FACETS[facet])).join(' · ')
                  }}</td>
                  <td>{{ change.before ? shown(change.before) : '–' }}</td>
                  <td>{{ change.after ? shown(change.after) : '–' }}</td>
                </tr>
              </tbody>
            </table>
          </div>
        </template>
        <template #none><p class="empty">{{ say(T.same) }}</p></template>
      </ListFrame>
    </template>
  </AskedPart>
</template>
