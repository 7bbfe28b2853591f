<script setup lang="ts">
/**
 * Who decides: the whole estate, or buildings and stairs of the roll. Owners and area are counted while somebody ticks.
 */
import { computed, ref, useId, useTemplateRef, watch, watchPostEffect } from 'vue';
import { ask } from '../../base/asked.ts';
import { buildingSaid, stairSaid, type Part } from '../../base/extent.ts';
import { say } from '../../base/lang.ts';
import { isShared } from '../../base/money.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { api, read } from '../client.ts';
import { usePlace } from '../work.ts';
import './extent.css';
import {
  choose,
  findNamedBuildings,
  groupByBuilding,
  hasParts,
  isChosen,
  needsWholeEstate,
  weigh,
  type Stair,
} from './extent.ts';
import { T as USUAL } from './words.ts';

const {
  questions,
  wrong,
  words = {},
  beginsWithPart = false,
} = defineProps<{
  questions: readonly { readonly subject: string; readonly title: string }[];
  /** What the service found wrong, by the field's pointer without its first slash. */
  wrong: Readonly<Record<string, string>>;
  /** In place of those for a poll. */
  words?: Partial<typeof USUAL>;
  /** Whether somebody has to choose the whole estate on purpose. */
  beginsWithPart?: boolean;
  /** Of a named list, which has no secrecy to lose. */
  isNamed?: boolean;
}>();
defineSlots<{ /** Below the warning that too few owners have no secrecy. */ few?(): unknown }>();
const T = { ...USUAL, ...words };
const extent = defineModel<readonly Part[]>({ required: true });
const id = useId();
const community = usePlace().community.value?.community ?? '';
const asked = ask(() =>
  read(api.GET('/api/v1/communities/{community}/roll/stairs', { params: { path: { community } } })),
);

const isPart = ref(beginsWithPart || extent.value.length > 0);
watch(extent, () => (isPart.value ||= extent.value.length > 0));
watch(isPart, () => {
  if (!isPart.value) extent.value = [];
});

const stairs = computed(() => asked.value?.items ?? []);
const buildings = computed(() => groupByBuilding(stairs.value));
const chosen = computed(() => weigh(stairs.value.filter((stair) => isChosen(extent.value, stair))));
const countChosen = (own: readonly Stair[]): number => own.filter((stair) => isChosen(extent.value, stair)).length;
function toggle(own: readonly Stair[]): void {
  extent.value = choose(stairs.value, extent.value, own, countChosen(own) < own.length);
}
const isForAll = computed(() => questions.some(({ subject }) => needsWholeEstate(subject)));
const costly = computed(() => questions.filter(({ subject }) => isShared(subject)));
const named = computed(() => {
  const found = findNamedBuildings(stairs.value, costly.value.map(({ title }) => title).join());
  // To name the only building is to name the whole estate.
  return stairs.value.every((stair) => isChosen(found, stair)) ? [] : found;
});
const complaints = computed(() => Object.entries(wrong).filter(([field]) => field.startsWith('extent')));

// With nothing ticked the whole estate would vote, which is not what the screen says.
const partButton = useTemplateRef<HTMLInputElement>('partButton');
watchPostEffect(() =>
  partButton.value?.setCustomValidity(isPart.value && extent.value.length === 0 ? say(T.none) : ''),
);
</script>

<template>
  <fieldset class="field extent">
    <legend>{{ say(T.extent) }}</legend>
    <label class="tick"
      ><input v-model="isPart" type="radio" :name="id" :value="false" /><span>{{ say(T.whole) }}</span></label
    >
    <label class="tick"
      ><input ref="partButton" v-model="isPart" type="radio" :name="id" :value="true" /><span>{{
        say(T.part)
      }}</span></label
    >
    <AskedPart v-if="isPart" v-slot="{ value }" :asked="asked">
      <p v-if="buildings.length === 0" class="panel">{{ say(stairs.length === 0 ? T.noRoll : T.noBuildings) }}</p>
      <template v-else>
        <p class="hint">{{ say(T.hint) }}</p>
        <ul class="extent-buildings">
          <li v-for="[ building, own ] in buildings" :key="building">
            <label class="tick">
              <input
                type="checkbox"
                :checked="countChosen(own) === own.length"
                :indeterminate="countChosen(own) > 0 && countChosen(own) < own.length"
                @change="toggle(own)"
              />
              <span
                ><strong>{{ say(buildingSaid(building)) }}</strong>{{ ' '
                }}<small
                  ><template v-if="own.length === 1 && own[0]?.stair"
                    >{{ say(T.onlyStair(stairSaid(own[0].stair))) }} ·
                  </template>{{ say(T.weight(weigh(own))) }}</small
                ></span
              >
            </label>
            <label v-for="stair in own.filter((one) => own.length > 1 && one.stair)" :key="stair.stair" class="tick">
              <input type="checkbox" :checked="isChosen(extent, stair)" @change="toggle([stair])" />
              <span
                ><span class="unseen">{{ say(buildingSaid(building)) }}</span>{{ say(stairSaid(stair.stair)) }}</span
              >
            </label>
          </li>
        </ul>
      </template>
      <div role="status">
        <p v-if="extent.length > 0"><strong>{{ say(T.named(extent)) }}</strong> {{ say(T.weight(chosen)) }}</p>
        <p v-else-if="buildings.length > 0">{{ say(T.none) }}</p>
        <div v-if="!isNamed && chosen.people > 0 && chosen.people < value.few_voters" class="panel warn">
          <p>{{ say(T.few(value.few_voters)) }}</p>
          <slot name="few" />
        </div>
        <p v-if="isForAll" class="panel bad">{{ say(T.wholeOnly) }}</p>
      </div>
    </AskedPart>
    <div
      v-else-if="costly.length > 0 && !asked.waiting && hasParts(stairs)"
      class="panel"
      :class="named.length > 0 ? 'bad' : 'warn'"
    >
      <p v-if="named.length > 0"><strong>{{ say(T.onlyNamed(named)) }}</strong></p>
      <p>{{ say(T.allPay) }}</p>
      <template v-if="named.length > 0">
        <p v-if="isForAll">{{ say(T.apart) }}</p>
        <button v-else type="button" class="button" @click="extent = named">{{ say(T.narrow(named)) }}</button>
      </template>
    </div>
    <p v-for="[ field, complaint ] in complaints" :key="field" class="complaint">✗ {{ complaint }}</p>
  </fieldset>
</template>
