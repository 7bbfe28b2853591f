<script setup lang="ts">
/**
 * Flats that were added, corrected or removed since the roll was published. They stay public after the roll's period.
 */
import { shallowRef } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { fetchJson } from '../../base/api.ts';
import { query, type Schema } from '../../base/asked.ts';
import { area, people, room } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import MoreRows from '../../base/parts/MoreRows.vue';
import { path } from '../poll.ts';
import { USES, W } from './words.ts';

const total = shallowRef<Schema<'Weights'>>();

async function page(cursor: string | undefined): Promise<Schema<'RollCorrections'>> {
  const read = await fetchJson(path(`roll/corrections${query({ cursor })}`), { fresh: true });
  total.value = read.total;
  return read;
}

const describe = (unit: Schema<'UnitShown'>): string =>
  `${unit.name} · ${say(USES[unit.use] ?? said(unit.use, unit.use))} · ${say(area(unit.area_centi_m2))}`;

function tagOf({ before, after, facets }: Schema<'RollCorrections'>['items'][number]): Said | undefined {
  if (!before) return W.added;
  if (!after) return W.removed;
  // Masked names may look the same.
  return facets.includes('holders') ? W.newOwners : undefined;
}
</script>

<template>
  <section aria-labelledby="corrections">
    <h2 id="corrections">{{ say(W.corrections) }}</h2>
    <p v-if="total"
      >{{ say(W.correctionsNote)
      }}<b>{{ say(people(total.people)) }}{{ say(said('，', ', ')) }}{{ say(area(total.area_centi_m2)) }}</b></p
    >
    <MoreRows v-slot="{ rows }" :page="page">
      <ul class="cards">
        <li
          v-for="{ row, tag } in rows.map((row) => ({ row, tag: tagOf(row) }))"
          :key="`${row.building}|${row.stair}|${row.room}`"
        >
          <b>{{ say(room(row)) }}</b> <span v-if="tag" class="tag">{{ say(tag) }}</span>
          <div v-if="row.before" class="soft">{{ say(W.before) }}{{ describe(row.before) }}</div>
          <div v-if="row.after">{{ say(W.after) }}{{ describe(row.after) }}</div>
        </li>
      </ul>
    </MoreRows>
  </section>
</template>
