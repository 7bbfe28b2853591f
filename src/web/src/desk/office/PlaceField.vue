<script setup lang="ts">
/** A field for choosing a community's province or city. */
import { computed, useId } from 'vue';
import { t } from '../../i18n/index.ts';
import {
  findChosenPlace,
  findContradictingPlace,
  findNewlySupportedPlace,
  listRegions,
  toStoredPlace,
  type StoredPlace,
} from './place-choice.ts';
import {
  describeAddress,
  describeNewSupport,
  labelCorrection,
  labelFormerChoice,
  labelPlace,
  labelSwitch,
  PLACE_TEXTS,
} from './place-words.ts';
import { findPlace, type Place } from './places.ts';

const { places, address } = defineProps<{
  places: readonly Place[];
  address: string;
  wrong: string | undefined;
  isSaving: boolean;
}>();
const stored = defineModel<StoredPlace>({ required: true });
const emit = defineEmits<{ save: [] }>();
const id = useId();

const chosen = computed(() => findChosenPlace(places, stored.value));
const newlySupported = computed(() => findNewlySupportedPlace(places, stored.value));
const described = computed(() => chosen.value ?? newlySupported.value);
const contradicting = computed(() => chosen.value && findContradictingPlace(places, address, chosen.value));

const chosenId = computed({
  get: () => chosen.value?.id ?? '',
  set(placeId) {
    const place = findPlace(places, placeId);
    if (place) stored.value = toStoredPlace(place);
  },
});

function switchTo(place: Place): void {
  chosenId.value = place.id;
  emit('save');
}
</script>

<template>
  <div class="field" :class="{ wrong }">
    <label :for="id">{{ t(PLACE_TEXTS.label) }}</label>
    <p :id="`${id}-hint`" class="hint">{{ t(PLACE_TEXTS.hint) }}</p>
    <select :id="id" v-model="chosenId" :aria-describedby="`${id}-hint`" :aria-invalid="wrong ? true : undefined">
      <option v-if="!chosen" value="">
        {{ t(newlySupported ? labelFormerChoice(newlySupported) : PLACE_TEXTS.choose) }}
      </option>
      <template v-for="{ province, cities } in listRegions(places)" :key="province.id">
        <optgroup v-if="cities.length > 0" :label="t(province.name)">
          <option v-for="city in cities" :key="city.id" :value="city.id">{{ t(labelPlace(city)) }}</option>
          <option :value="province.id">{{ t(labelPlace(province, true)) }}</option>
        </optgroup>
        <option v-else :value="province.id">{{ t(labelPlace(province)) }}</option>
      </template>
    </select>
    <p v-if="wrong" class="complaint">
      <span aria-hidden="true">✗ </span>{{ wrong }}
    </p>
  </div>
  <div role="status">
    <div v-if="newlySupported" class="panel warn">
      <p>{{ t(describeNewSupport(newlySupported)) }}</p>
      <button type="button" class="button" :disabled="isSaving" @click="switchTo(newlySupported)">
        {{ t(labelSwitch(newlySupported)) }}
      </button>
    </div>
    <div v-else-if="contradicting" class="panel warn">
      <p>{{ t(describeAddress(contradicting)) }}</p>
      <button type="button" class="button" @click="chosenId = contradicting.id">
        {{ t(labelCorrection(contradicting)) }}
      </button>
    </div>
    <div
      v-if="described"
      class="panel place-advice"
      :class="{ warn: !described.supported || described.phone.law !== 'allowed' }"
    >
      <p v-if="!described.supported">
        <strong>{{ t(PLACE_TEXTS.unsupported) }}</strong>
      </p>
      <ul class="lines">
        <li>{{ t(described.phone.text) }}</li>
        <li>{{ t(described.ballot.text) }}</li>
        <li v-if="described.unusual">{{ t(described.unusual) }}</li>
      </ul>
      <p class="small">{{ t(described.sources) }}</p>
    </div>
  </div>
</template>
