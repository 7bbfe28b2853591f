<script setup lang="ts">
/** Checkboxes for a canvasser's buildings, with a live list of the buildings that are still unassigned. */
import { computed } from 'vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { nameBuilding } from '../words.ts';
import { formatBuildingList, canvassersOf, isSame, unassigned, type Colleague } from './staff.ts';
import { TEXTS } from './words.ts';

const { label, buildings, others } = defineProps<{
  label: string;
  buildings: readonly Schema<'Building'>[];
  /** The other staff, whose names appear next to the buildings assigned to them. */
  others: readonly Colleague[];
}>();
/** The selected buildings, spelled as on the roll. */
const ticked = defineModel<readonly string[]>({ required: true });

const isSelected = (name: string): boolean => ticked.value.some((selected) => isSame(selected, name));
const unassignedBuildings = computed(() => unassigned(buildings, others).filter(({ name }) => !isSelected(name)));

const toggle = (name: string): unknown =>
  (ticked.value = isSelected(name)
    ? ticked.value.filter((selected) => !isSame(selected, name))
    : [...ticked.value, name]);
const listCanvassers = (name: string): string =>
  canvassersOf(name, others)
    .map((canvasser) => canvasser.name)
    .join(' ');
</script>

<template>
  <fieldset class="field">
    <legend>{{ label }}</legend>
    <p v-if="buildings.length === 0" class="panel">{{ t(TEXTS.noRoll) }}</p>
    <div v-else class="buildings">
      <label v-for="building in buildings" :key="building.name" class="tick">
        <input type="checkbox" :checked="isSelected(building.name)" @change="toggle(building.name)" />
        <span>
          {{ t(nameBuilding(building.name)) }}
          <small lang="zh-CN">{{ listCanvassers(building.name) }}</small>
        </span>
      </label>
    </div>
    <p v-if="buildings.length > 0" role="status" :class="{ 'is-good': unassignedBuildings.length === 0 }">
      <template v-if="unassignedBuildings.length > 0">
        {{ t(TEXTS.unassigned) }}<strong>{{ t(formatBuildingList(unassignedBuildings.map((building) => building.name))) }}</strong>
      </template>
      <template v-else>✓ {{ t(TEXTS.allAssigned) }}</template>
    </p>
  </fieldset>
</template>
