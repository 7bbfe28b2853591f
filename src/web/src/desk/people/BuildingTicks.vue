<script setup lang="ts">
/** The buildings of a canvasser, to be ticked. Says at once which ones nobody has. */
import { computed, useId } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { nameBuilding } from '../words.ts';
import { buildingsInWords, canvassersOf, isSame, unassigned, type Colleague } from './staff.ts';
import { T } from './words.ts';

const {
  label,
  buildings,
  others,
  hint = '',
} = defineProps<{
  label: string;
  buildings: readonly Schema<'Building'>[];
  /** Everybody else: who has a building already stands beside it. */
  others: readonly Colleague[];
  hint?: string;
}>();
/** Names as on the roll. */
const ticked = defineModel<readonly string[]>({ required: true });
const id = useId();
const left = computed(() =>
  unassigned(buildings, others).filter(({ name }) => !ticked.value.some((own) => isSame(own, name))),
);
const has = (name: string): boolean => ticked.value.some((own) => isSame(own, name));
const toggle = (name: string): unknown =>
  (ticked.value = has(name) ? ticked.value.filter((own) => !isSame(own, name)) : [...ticked.value, name]);
const names = (name: string): string =>
  canvassersOf(name, others)
    .map((own) => own.name)
    .join(' ');
</script>

<template>
  <fieldset class="field">
    <legend>{{ label }}</legend>
    <p v-if="hint" class="hint">{{ hint }}</p>
    <p v-if="buildings.length === 0" class="panel">{{ say(T.noRoll) }}</p>
    <div v-else class="buildings">
      <label v-for="own in buildings" :key="own.name" class="tick">
        <input type="checkbox" :checked="has(own.name)" @change="toggle(own.name)" />
        <span>{{ say(nameBuilding(own.name)) }} <small lang="zh-CN">{{ names(own.name) }}</small></span>
      </label>
    </div>
    <p v-if="buildings.length > 0" :id="`${id}-left`" role="status" :class="{ 'is-good': left.length === 0 }">
      <template v-if="left.length > 0"
        >{{ say(T.unassigned) }}<strong>{{ say(buildingsInWords(left.map((own) => own.name))) }}</strong></template
      >
      <template v-else>✓ {{ say(T.allAssigned) }}</template>
    </p>
  </fieldset>
</template>
