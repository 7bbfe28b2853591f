<script setup lang="ts">
/** Shows what was read from the visitor's spreadsheet, and asks which flat is hers. */
import { ArrowRight, FileSpreadsheet } from 'lucide';
import { ref } from 'vue';
import { area, count, room } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { action } from '../../demo/action.ts';
import { t } from '../../i18n/index.ts';
import { begin } from './onward.ts';
import RollPicker from './RollPicker.vue';
import { fileProblem, findFileName, loadRoll } from './upload.ts';
import { TEXTS } from './words.ts';

const roll = useQuery(loadRoll);
const fileName = findFileName();
const owner = ref<number | ''>('');
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="roll">
    <div class="tour-scene">
      <form class="grow" @submit.prevent="owner !== '' && begin({ order: 'own', owner })">
        <h1>{{ t(TEXTS.whichFlat) }}</h1>
        <p class="tour-lead">{{ t(TEXTS.standAsOwner) }}</p>
        <div class="tour-choice">
          <select v-model="owner" :aria-label="t(TEXTS.flatAndOwner)" required>
            <option value="" disabled>{{ t(TEXTS.chooseFlat) }}</option>
            <option v-for="({ unit, name }, index) in value.owners" :key="index" :value="index">
              {{ t(room(unit)) }} · {{ name }}
            </option>
          </select>
          <button type="submit" class="button main">
            {{ t(TEXTS.goOn) }}<AppIcon :icon="ArrowRight" class="after" />
          </button>
        </div>
        <p v-if="action.problem || fileProblem" class="panel bad" role="alert">{{ action.problem || fileProblem }}</p>
      </form>

      <section class="tour-ticket">
        <div class="row">
          <AppIcon :icon="FileSpreadsheet" />
          <h2 class="grow">{{ fileName ?? t(TEXTS.yourRoll) }}</h2>
          <RollPicker class="quiet">{{ t(TEXTS.change) }}</RollPicker>
        </div>
        <dl>
          <dt>{{ t(TEXTS.flats) }}</dt>
          <dd>{{ count(value.flats) }}</dd>
          <dt>{{ t(TEXTS.area) }}</dt>
          <dd>{{ t(area(value.area_centi_m2)) }}</dd>
        </dl>
        <details v-if="value.left_out.length > 0">
          <summary>{{ t(TEXTS.leftOut) }} <b>{{ count(value.left_out.length) }}</b></summary>
          <ul tabindex="0">
            <li v-for="(row, index) in value.left_out" :key="index">
              {{ t(TEXTS.row(row.sheet ?? '', row.line)) }}{{ t(row) }}
            </li>
          </ul>
        </details>
        <p>{{ t(TEXTS.noIds) }}</p>
      </section>
    </div>
  </AskedPart>
</template>
