<script setup lang="ts">
/**
 * Selects a poll's scope: the whole community, or some buildings and stairwells. Shows running totals of owners and
 * area.
 */
import { computed, ref, useId, useTemplateRef, watch, watchPostEffect } from 'vue';
import { describeBuilding, describeStair, type Part } from '../../base/extent.ts';
import { isShared } from '../../base/money.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { usePlace } from '../work.ts';
import './scope.css';
import {
  choose,
  findNamedBuildings,
  groupByBuilding,
  hasParts,
  isChosen,
  requiresCommunityVote,
  sumVotersAndArea,
  type Stair,
} from './scope.ts';
import { TEXTS as DEFAULT_WORDS } from './words.ts';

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
}>();
defineSlots<{ /** Shown below the scope's totals. */ advice?(props: { voters: number }): unknown }>();

const TEXTS = { ...DEFAULT_WORDS, ...words };
const scope = defineModel<readonly Part[]>({ required: true });
const id = useId();
const community = usePlace().community.value?.community ?? '';
const stairsQuery = useQuery(() =>
  api.GET('/api/v1/communities/{community}/roll/stairs', { params: { path: { community } } }),
);

const isPartial = ref(beginsWithPart || scope.value.length > 0);
watch(scope, () => (isPartial.value ||= scope.value.length > 0));
watch(isPartial, () => {
  if (!isPartial.value) scope.value = [];
});

const stairs = computed(() => stairsQuery.value?.items ?? []);
const buildings = computed(() => groupByBuilding(stairs.value));
const totals = computed(() => sumVotersAndArea(stairs.value.filter((stair) => isChosen(scope.value, stair))));
const countChosen = (stairwells: readonly Stair[]): number =>
  stairwells.filter((stair) => isChosen(scope.value, stair)).length;
function toggle(stairwells: readonly Stair[]): void {
  scope.value = choose(stairs.value, scope.value, stairwells, countChosen(stairwells) < stairwells.length);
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
  partButton.value?.setCustomValidity(isPartial.value && scope.value.length === 0 ? t(TEXTS.none) : ''),
);
</script>

<template>
  <fieldset class="field extent">
    <legend>{{ t(TEXTS.scope) }}</legend>
    <label class="tick">
      <input v-model="isPartial" type="radio" :name="id" :value="false" />
      <span>{{ t(TEXTS.whole) }}</span>
    </label>
    <label class="tick">
      <input ref="partButton" v-model="isPartial" type="radio" :name="id" :value="true" />
      <span>{{ t(TEXTS.part) }}</span>
    </label>
    <AskedPart v-if="isPartial" :asked="stairsQuery">
      <p v-if="buildings.length === 0" class="panel">{{ t(stairs.length === 0 ? TEXTS.noRoll : TEXTS.noBuildings) }}</p>
      <template v-else>
        <p class="hint">{{ t(TEXTS.hint) }}</p>
        <ul class="extent-buildings">
          <li v-for="[ building, stairwells ] in buildings" :key="building">
            <label class="tick">
              <input
                type="checkbox"
                :checked="countChosen(stairwells) === stairwells.length"
                :indeterminate="countChosen(stairwells) > 0 && countChosen(stairwells) < stairwells.length"
                @change="toggle(stairwells)"
              />
              <span>
                <strong>{{ t(describeBuilding(building)) }}</strong>
                {{ ' ' }}
                <small>
                  <template v-if="stairwells.length === 1 && stairwells[0]?.stair">
                    {{ t(TEXTS.onlyStair(describeStair(stairwells[0].stair))) }} ·
                  </template>{{ t(TEXTS.weight(sumVotersAndArea(stairwells))) }}
                </small>
              </span>
            </label>
            <label
              v-for="stair in stairwells.filter((one) => stairwells.length > 1 && one.stair)"
              :key="stair.stair"
              class="tick"
            >
              <input type="checkbox" :checked="isChosen(scope, stair)" @change="toggle([stair])" />
              <span>
                <span class="unseen">{{ t(describeBuilding(building)) }}</span>{{ t(describeStair(stair.stair)) }}
              </span>
            </label>
          </li>
        </ul>
      </template>
      <div role="status">
        <p v-if="scope.length > 0"><strong>{{ t(TEXTS.named(scope)) }}</strong> {{ t(TEXTS.weight(totals)) }}</p>
        <p v-else-if="buildings.length > 0">{{ t(TEXTS.none) }}</p>
        <slot name="advice" :voters="totals.people" />
        <p v-if="needsWholeCommunity" class="panel bad">{{ t(TEXTS.wholeOnly) }}</p>
      </div>
    </AskedPart>
    <div
      v-else-if="sharedCostItems.length > 0 && !stairsQuery.waiting && hasParts(stairs)"
      class="panel"
      :class="mentionedBuildings.length > 0 ? 'bad' : 'warn'"
    >
      <p v-if="mentionedBuildings.length > 0"><strong>{{ t(TEXTS.onlyNamed(mentionedBuildings)) }}</strong></p>
      <p>{{ t(TEXTS.allPay) }}</p>
      <template v-if="mentionedBuildings.length > 0">
        <p v-if="needsWholeCommunity">{{ t(TEXTS.apart) }}</p>
        <button v-else type="button" class="button" @click="scope = mentionedBuildings">
          {{ t(TEXTS.narrow(mentionedBuildings)) }}
        </button>
      </template>
    </div>
    <p v-for="[ field, error ] in errors" :key="field" class="complaint">✗ {{ error }}</p>
  </fieldset>
</template>
