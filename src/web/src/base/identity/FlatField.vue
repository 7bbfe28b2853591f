<script setup lang="ts">
/**
 * An input for a flat. Users can type it in any format, with suggestions from the roll, or select it by building. Flats
 * that are not on the roll are accepted too.
 */
import { computed, nextTick, ref, shallowReactive, shallowRef, useId, useTemplateRef, watch } from 'vue';
import { bilingual, locale, t } from '../../i18n/index.ts';
import { fetchJson } from '../api.ts';
import { building as nameBuilding, room } from '../figures.ts';
import { toQueryString } from '../query.ts';
import './flat.css';
import { findLoneFlat, matchBuildings, matchFlats, readAddress } from './flats.ts';
import { toAddress, type Address } from './identity.ts';

const { community, wrong } = defineProps<{
  community: string;
  /** The server's validation error (see `findFlatError`). */
  wrong?: string | undefined;
}>();
const address = defineModel<Address>({ required: true });

const TEXTS = {
  flat: bilingual('房号', 'Flat'),
  example: bilingual('如 3-2-501', 'e.g. 3-2-501'),
  choose: bilingual('按楼栋选', 'Choose'),
  building: bilingual('楼栋', 'Building'),
  whichFlat: bilingual('哪一户', 'Which one'),
  unnamed: bilingual('不分楼栋', 'No building'),
  needsBuilding: bilingual('请连楼栋、单元一起写，如 3-2-501', 'Include the building and stairwell, e.g. 3-2-501'),
  suggestions: bilingual('可能是这几户', 'Suggestions'),
};
const MAX_SUGGESTIONS = 3;
const MAX_MATCHED_BUILDINGS = 3;
const MAX_SHORT_LENGTH = 18;

const id = useId();
const input = useTemplateRef<HTMLInputElement>('input');
const buildingSelect = useTemplateRef<HTMLSelectElement>('buildingSelect');
const text = ref('');
const isSuggesting = ref(false);
const activeIndex = ref(-1);
const isChoosing = ref(false);
const chosenBuilding = ref<string>();
const buildings = shallowRef<readonly string[]>([]);
const flatsByBuilding = shallowReactive(new Map<string, readonly Address[]>());

// Suggestions are optional, so a failed request is not reported.
const route = `communities/${encodeURIComponent(community)}/flats` as const;
void fetchJson(route).then(
  (answer) => (buildings.value = answer.buildings),
  () => undefined,
);

async function loadFlats(building: string): Promise<void> {
  if (flatsByBuilding.has(building)) return;

  flatsByBuilding.set(building, []);
  // `query` would leave out the empty name of a roll without buildings.
  const answer = await fetchJson(`${route}${toQueryString({ building }) || '?building='}`).catch(() => undefined);
  if (answer) flatsByBuilding.set(building, answer.flats.map(toAddress));
  else flatsByBuilding.delete(building);
}

const matchedBuildings = computed(() =>
  text.value.trim() ? matchBuildings(text.value, buildings.value).slice(0, MAX_MATCHED_BUILDINGS) : [],
);
const matchedFlats = computed(() => matchedBuildings.value.flatMap((name) => flatsByBuilding.get(name) ?? []));
/** The only matching flat, for users who do not tap a suggestion. The text is left alone, as more digits may follow. */
const onlyMatch = computed(() =>
  matchedBuildings.value.length === 1 ? findLoneFlat(text.value, matchedFlats.value) : undefined,
);
watch(onlyMatch, (flat) => flat && (address.value = flat));
const readText = (): Address => onlyMatch.value ?? readAddress(text.value);

const toLabel = (flat: Address): string => room(flat).zh;
watch(
  () => toLabel(address.value),
  (given) => {
    if (given !== toLabel(readText())) text.value = t(room(address.value));
  },
  { immediate: true },
);
watch(locale, (_current, previous) => {
  const name = room(address.value);
  if (text.value === name[previous]) text.value = t(name);
});

watch(matchedBuildings, (names) => isSuggesting.value && names.forEach((name) => void loadFlats(name)));
watch(chosenBuilding, (name) => name !== undefined && void loadFlats(name));

const suggestions = computed(() => {
  const flats = isSuggesting.value ? matchedFlats.value : [];
  const isComplete = flats.some((flat) => toLabel(flat) === toLabel(readAddress(text.value)));
  return isComplete ? [] : matchFlats(text.value, flats).slice(0, MAX_SUGGESTIONS);
});
const isBuildingMissing = computed(
  () =>
    /^\d{3,4}$/.test(text.value.trim()) &&
    matchBuildings(text.value, buildings.value).length === 0 &&
    buildings.value.length > 0,
);
const flatsToChoose = computed(() =>
  chosenBuilding.value === undefined ? [] : (flatsByBuilding.get(chosenBuilding.value) ?? []),
);

function type(event: Event): void {
  text.value = (event.target as HTMLInputElement).value;
  address.value = readText();
  isSuggesting.value = text.value.trim() !== '';
  activeIndex.value = -1;
}

function pick(flat: Address | undefined): void {
  if (!flat) return;
  text.value = t(room(flat));
  address.value = flat;
  isSuggesting.value = false;
}

function move(step: number): void {
  activeIndex.value = Math.max(-1, Math.min(suggestions.value.length - 1, activeIndex.value + step));
}

function pickActive(event: KeyboardEvent): void {
  const flat = suggestions.value[activeIndex.value];
  if (flat) event.preventDefault();
  pick(flat);
}

async function toggleChoice(): Promise<void> {
  isChoosing.value = !isChoosing.value;
  isSuggesting.value = false;
  await nextTick();
  (buildingSelect.value ?? input.value)?.focus();
}
</script>

<template>
  <div class="field flat-field" :class="{ wrong }">
    <label :for="id">{{ t(TEXTS.flat) }}</label>
    <div class="flat-input" :class="{ long: text.length > MAX_SHORT_LENGTH }">
      <input
        :id="id"
        ref="input"
        :value="text"
        type="text"
        role="combobox"
        autocomplete="off"
        maxlength="40"
        aria-autocomplete="list"
        :placeholder="t(TEXTS.example)"
        required
        :aria-expanded="suggestions.length > 0"
        :aria-controls="`${id}-list`"
        :aria-activedescendant="suggestions[activeIndex] && `${id}-${activeIndex}`"
        :aria-invalid="wrong ? true : undefined"
        :aria-describedby="wrong ? `${id}-wrong` : undefined"
        @input="type"
        @keydown.down.prevent="move(1)"
        @keydown.up.prevent="move(-1)"
        @keydown.enter="pickActive"
        @keydown.esc="isSuggesting = false"
      />
      <button v-if="buildings.length > 0" type="button" class="quiet" :aria-expanded="isChoosing" @click="toggleChoice">
        {{ t(TEXTS.choose) }}
      </button>
    </div>
    <ul
      v-show="suggestions.length > 0"
      :id="`${id}-list`"
      class="flat-suggestions"
      role="listbox"
      :aria-label="t(TEXTS.suggestions)"
    >
      <li
        v-for="(flat, index) in suggestions"
        :id="`${id}-${index}`"
        :key="index"
        role="option"
        :aria-selected="index === activeIndex"
        @click="pick(flat)"
      >
        {{ t(room(flat)) }}
      </li>
    </ul>
    <p v-if="isBuildingMissing" class="small is-warn" role="status">{{ t(TEXTS.needsBuilding) }}</p>
    <div v-if="isChoosing" class="pair">
      <label>
        {{ t(TEXTS.building) }}
        <select ref="buildingSelect" v-model="chosenBuilding">
          <option v-for="name in buildings" :key="name" :value="name">
            {{ t(name ? nameBuilding(name) : TEXTS.unnamed) }}
          </option>
        </select>
      </label>
      <label>
        {{ t(TEXTS.whichFlat) }}
        <select
          :key="chosenBuilding ?? ''"
          :disabled="flatsToChoose.length === 0"
          @change="pick(flatsToChoose[($event.target as HTMLSelectElement).selectedIndex - 1])"
        >
          <option value="" />
          <option v-for="(flat, index) in flatsToChoose" :key="index">{{ t(room({ ...flat, building: '' })) }}</option>
        </select>
      </label>
    </div>
    <p v-if="wrong" :id="`${id}-wrong`" class="complaint">
      <span aria-hidden="true">✗ </span>{{ wrong }}
    </p>
  </div>
</template>
