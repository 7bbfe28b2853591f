<script setup lang="ts">
/**
 * Flats that were added, corrected or removed since the roll was published. They stay public after the roll's period.
 */
import { shallowRef } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { area, people, room } from '../../base/figures.ts';
import MoreRows from '../../base/parts/MoreRows.vue';
import { toQueryString, type Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { path } from '../poll.ts';
import { USES, W as TEXTS } from './words.ts';

const total = shallowRef<Schema<'Weights'>>();

async function page(cursor: string | undefined): Promise<Schema<'RollCorrections'>> {
  const read = await fetchJson(path(`roll/corrections${toQueryString({ cursor })}`), { fresh: true });
  total.value = read.total;
  return read;
}

const describe = (unit: Schema<'UnitShown'>): string =>
  `${unit.name} · ${t(USES[unit.use] ?? bilingual(unit.use, unit.use))} · ${t(area(unit.area_centi_m2))}`;

function tagOf({ before, after, facets }: Schema<'RollCorrections'>['items'][number]): Bilingual | undefined {
  if (!before) return TEXTS.added;
  if (!after) return TEXTS.removed;
  // Masked names may look the same.
  return facets.includes('holders') ? TEXTS.newOwners : undefined;
}
</script>

<template>
  <section aria-labelledby="corrections">
    <h2 id="corrections">{{ t(TEXTS.corrections) }}</h2>
    <p v-if="total">
      {{ t(TEXTS.correctionsNote) }}<b>
        {{ t(people(total.people)) }}{{ t(bilingual('，', ', ')) }}{{ t(area(total.area_centi_m2)) }}
      </b>
    </p>
    <MoreRows v-slot="{ rows }" :page="page">
      <ul class="cards">
        <li
          v-for="{ row, tag } in rows.map((row) => ({ row, tag: tagOf(row) }))"
          :key="`${row.building}|${row.stair}|${row.room}`"
        >
          <b>{{ t(room(row)) }}</b> <span v-if="tag" class="tag">{{ t(tag) }}</span>
          <div v-if="row.before" class="soft">
            {{ t(TEXTS.before) }}{{ describe(row.before) }}
          </div>
          <div v-if="row.after">
            {{ t(TEXTS.after) }}{{ describe(row.after) }}
          </div>
        </li>
      </ul>
    </MoreRows>
  </section>
</template>
