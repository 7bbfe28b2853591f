<script setup lang="ts">
/**
 * Selects a poll's scope: the whole community, or some buildings and stairwells. Shows running totals of owners and
 * area.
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
  requiresCommunityVote,
  sumVotersAndArea,
  type Stair,
} from './extent.ts';
import { T as DEFAULT_WORDS } from './words.ts';

const {
  questions,
  wrong,
  words = {},
  beginsWithPart = false,
} = defineProps<{
  questions: readonly { readonly subject: string; readonly title: string }[];
  /** The server's field errors, keyed by JSON pointer without the leading slash. */
  wrong: Readonly<Record<string, string>>;
  /** Overrides the default labels, which are written for polls. */
  words?: Partial<typeof DEFAULT_WORDS>;
  /** Preselects a partial scope, so that choosing the whole community is deliberate. */
  beginsWithPart?: boolean;
  /** Hides the secrecy warning, for consultations that are not secret anyway. */
  isNamed?: boolean;
}>();
defineSlots<{ /** Shown below the secrecy warning for small scopes. */ few?(): unknown }>();

const T = { ...DEFAULT_WORDS, ...words };
const extent = defineModel<readonly Part[]>({ required: true });
const id = useId();
const community = usePlace().community.value?.community ?? '';
const stairsQuery = ask(() =>
  read(api.GET('/api/v1/communities/{community}/roll/stairs', { params: { path: { community } } })),
);

const isPartial = ref(beginsWithPart || extent.value.length > 0);
watch(extent, () => (isPartial.value ||= extent.value.length > 0));
watch(isPartial, () => {
  if (!isPartial.value) extent.value = [];
});

const stairs = computed(() => stairsQuery.value?.items ?? []);
const buildings = computed(() => groupByBuilding(stairs.value));
const totals = computed(() => sumVotersAndArea(stairs.value.filter((stair) => isChosen(extent.value, stair))));
const countChosen = (stairwells: readonly Stair[]): number =>
  stairwells.filter((stair) => isChosen(extent.value, stair)).length;
function toggle(stairwells: readonly Stair[]): void {
  extent.value = choose(stairs.value, extent.value, stairwells, countChosen(stairwells) < stairwells.length);
}

const needsWholeCommunity = computed(() => questions.some(({ subject }) => requiresCommunityVote(subject)));
const sharedCostItems = computed(() => questions.filter(({ subject }) => isShared(subject)));
const mentionedBuildings = computed(() => {
  const found = findNamedBuildings(stairs.value, sharedCostItems.value.map(({ title }) => title).join());
  // If the titles mention every building, the scope is the whole community anyway.
  return stairs.value.every((stair) => isChosen(found, stair)) ? [] : found;
});
const errors = computed(() => Object.entries(wrong).filter(([field]) => field.startsWith('extent')));

// An empty selection would mean the whole community, so block submission until something is ticked.
const partButton = useTemplateRef<HTMLInputElement>('partButton');
watchPostEffect(() =>
  partButton.value?.setCustomValidity(isPartial.value && extent.value.length === 0 ? say(T.none) : ''),
);
</script>

<template>
  <fieldset class="field extent">
    <legend>{{ say(T.extent) }}</legend>
    <label class="tick"
      ><input v-model="isPartial" type="radio" :name="id" :value="false" /><span>{{ say(T.whole) }}</span></label
    >
    <label class="tick"
      ><input ref="partButton" v-model="isPartial" type="radio" :name="id" :value="true" /><span>{{
        say(T.part)
      }}</span></label
    >
    <AskedPart v-if="isPartial" v-slot="{ value }" :asked="stairsQuery">
      <p v-if="buildings.length === 0" class="panel">{{ say(stairs.length === 0 ? T.noRoll : T.noBuildings) }}</p>
      <template v-else>
        <p class="hint">{{ say(T.hint) }}</p>
        <ul class="extent-buildings">
          <li v-for="[ building, stairwells ] in buildings" :key="building">
            <label class="tick">
              <input
                type="checkbox"
                :checked="countChosen(stairwells) === stairwells.length"
                :indeterminate="countChosen(stairwells) > 0 && countChosen(stairwells) < stairwells.length"
                @change="toggle(stairwells)"
              />
              <span
                ><strong>{{ say(buildingSaid(building)) }}</strong>{{ ' '
                }}<small
                  ><template v-if="stairwells.length === 1 && stairwells[0]?.stair"
                    >{{ say(T.onlyStair(stairSaid(stairwells[0].stair))) }} ·
                  </template>{{ say(T.weight(sumVotersAndArea(stairwells))) }}</small
                ></span
              >
            </label>
            <label
              v-for="stair in stairwells.filter((one) => stairwells.length > 1 && one.stair)"
              :key="stair.stair"
              class="tick"
            >
              <input type="checkbox" :checked="isChosen(extent, stair)" @change="toggle([stair])" />
              <span
                ><span class="unseen">{{ say(buildingSaid(building)) }}</span>{{ say(stairSaid(stair.stair)) }}</span
              >
            </label>
          </li>
        </ul>
      </template>
      <div role="status">
        <p v-if="extent.length > 0"><strong>{{ say(T.named(extent)) }}</strong> {{ say(T.weight(totals)) }}</p>
        <p v-else-if="buildings.length > 0">{{ say(T.none) }}</p>
        <div v-if="!isNamed && totals.people > 0 && totals.people < value.few_voters" class="panel warn">
          <p>{{ say(T.few(value.few_voters)) }}</p>
          <slot name="few" />
        </div>
        <p v-if="needsWholeCommunity" class="panel bad">{{ say(T.wholeOnly) }}</p>
      </div>
    </AskedPart>
    <div
      v-else-if="sharedCostItems.length > 0 && !stairsQuery.waiting && hasParts(stairs)"
      class="panel"
      :class="mentionedBuildings.length > 0 ? 'bad' : 'warn'"
    >
      <p v-if="mentionedBuildings.length > 0"><strong>{{ say(T.onlyNamed(mentionedBuildings)) }}</strong></p>
      <p>{{ say(T.allPay) }}</p>
      <template v-if="mentionedBuildings.length > 0">
        <p v-if="needsWholeCommunity">{{ say(T.apart) }}</p>
        <button v-else type="button" class="button" @click="extent = mentionedBuildings">{{
          say(T.narrow(mentionedBuildings))
        }}</button>
      </template>
    </div>
    <p v-for="[ field, error ] in errors" :key="field" class="complaint">✗ {{ error }}</p>
  </fieldset>
</template>
