<script setup lang="ts">
/** Prints all slips, those of one stairwell, or those of a few homes in it. */
import { computed, ref, shallowRef, watch } from 'vue';
import { remember, remembered } from '../../base/memory.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import SelectField from '../../base/parts/SelectField.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { isSameStair } from '../../doors/stairs.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { readHomes } from '../homes/homes.ts';
import { linkTo } from '../link.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { usePollPath } from '../parts/place.ts';
import SheetView from '../parts/SheetView.vue';
import { bracketed, DESK_TEXTS, nameStair } from '../words.ts';
import { countPaperSlips, readStairs } from './steps.ts';
import { printSlips, SLIP_TEXTS } from './words.ts';

type Stair = Schema<'SlipsOfStair'>;

const emit = defineEmits<{ close: [] }>();

const { community, poll } = usePollPath();
const params = { path: { community, poll } };

const slipsQuery = useQuery(async () => {
  const [details, allStairs] = await Promise.all([
    api.GET('/api/v1/communities/{community}/polls/{poll}', { params }),
    readStairs(community, poll),
  ]);
  return { contact: details.contact, stairs: allStairs.filter((stair) => countPaperSlips(stair) > 0) };
});
const stairs = computed(() => slipsQuery.value?.stairs ?? []);
const canPrint = computed(() => stairs.value.length > 0 && hasPublicAddress());
const nameOf = (stair: Stair): string => nameStair(stair).zh;

/** The name of the chosen stairwell, or an empty string for all of them. */
const chosenName = ref('');
const chosenStair = computed(() => stairs.value.find((stair) => nameOf(stair) === chosenName.value));
const chosenStairs = computed(() => (chosenStair.value ? [chosenStair.value] : stairs.value));
const chosenNumbers = ref<number[]>([]);
const slipCount = computed(
  () => chosenNumbers.value.length || chosenStairs.value.reduce((sum, stair) => sum + countPaperSlips(stair), 0),
);
const savesPaper = ref(false);

const undeliveredHomes = useQuery(async () => {
  const chosen = chosenStair.value;
  if (!chosen) return [];

  const homes = await readHomes(params.path, chosen.building ? { building: chosen.building } : {});
  return homes.filter((home) => isSameStair(home, chosen) && home.delivery === 'waiting');
});
watch(chosenName, () => {
  chosenNumbers.value = [];
  void undeliveredHomes.again();
});

/** The service does not track which stairwells have been printed, so the browser tab remembers them. */
const STORAGE_KEY = `yepiao.desk.printed.${poll}`;
const printed = ref(new Set((remembered(STORAGE_KEY) ?? '').split('\n').filter(Boolean)));

function markPrinted(done: readonly Stair[]): void {
  printed.value = new Set([...printed.value, ...done.map(nameOf)]);
  remember(STORAGE_KEY, [...printed.value].join('\n'));
}

const labelStair = (stair: Stair): string =>
  t(nameStair(stair)) + (printed.value.has(nameOf(stair)) ? t(bracketed(SLIP_TEXTS.printed)) : '');

const sheet = shallowRef<{ readonly html: string; readonly completes: readonly Stair[] }>();
const [showSheet, { sending, problem }] = useAction(
  async (selection: Schema<'SheetAsked'>, completes: readonly Stair[] = []) => {
    const html = await api.POST('/api/v1/communities/{community}/polls/{poll}/slips/sheet', {
      params,
      body: { ...selection, size: savesPaper.value ? 'quarter' : 'whole' },
      parseAs: 'text',
    });
    sheet.value = { html, completes };
  },
);

function closeSheet(): void {
  const isFinished = sheet.value?.completes.length && stairs.value.every((stair) => printed.value.has(nameOf(stair)));
  sheet.value = undefined;
  if (isFinished) emit('close');
}

function print(): Promise<void> {
  if (chosenNumbers.value.length > 0) return showSheet({ numbers: chosenNumbers.value });

  const chosen = chosenStair.value;
  return showSheet(chosen ? { building: chosen.building, stair: chosen.stair } : {}, chosenStairs.value);
}
</script>

<template>
  <!-- An open modal dialog would block the preview. -->
  <SheetView
    v-if="sheet"
    :html="sheet.html"
    :name="chosenName || t(SLIP_TEXTS.heading)"
    prints-at-once
    @close="closeSheet"
    @printed="markPrinted(sheet.completes)"
  />
  <DialogFrame v-else :heading="t(SLIP_TEXTS.heading)" @close="$emit('close')">
    <AskedPart v-slot="{ value: { contact } }" :asked="slipsQuery">
      <p v-if="stairs.length === 0" class="empty">{{ t(SLIP_TEXTS.none) }}</p>
      <p v-else-if="!canPrint" class="panel warn">{{ t(SLIP_TEXTS.noAddress) }}</p>
      <template v-else>
        <FormProblem :problem="problem ?? undeliveredHomes.problem" />
        <p class="panel warn">{{ t(SLIP_TEXTS.secret) }}</p>
        <p v-if="!contact" class="panel bad">
          {{ t(SLIP_TEXTS.contact) }}
          <RouterLink :to="linkTo('items', community, poll)">{{ t(SLIP_TEXTS.fill) }}</RouterLink>
        </p>
        <SelectField v-model="chosenName" :label="t(SLIP_TEXTS.which)">
          <option value="">{{ t(SLIP_TEXTS.all) }}</option>
          <option v-for="stair in stairs" :key="nameOf(stair)" :value="nameOf(stair)">{{ labelStair(stair) }}</option>
        </SelectField>
        <FoldPart v-if="undeliveredHomes.value?.length && !undeliveredHomes.waiting" :title="t(SLIP_TEXTS.flats)">
          <label v-for="home in undeliveredHomes.value" :key="home.number" class="choice">
            <input v-model="chosenNumbers" type="checkbox" :value="home.number" />
            <span lang="zh-CN">{{ home.room }} {{ home.name }}</span>
          </label>
        </FoldPart>
        <label class="choice"><input v-model="savesPaper" type="checkbox" /> {{ t(SLIP_TEXTS.savesPaper) }}</label>
      </template>
    </AskedPart>
    <div class="actions">
      <template v-if="canPrint">
        <button type="button" class="button main" :disabled="sending" @click="print">
          {{ t(printSlips(slipCount)) }}
        </button>
        <button type="button" class="button" :disabled="sending" @click="showSheet({ number: 1 })">
          {{ t(SLIP_TEXTS.trial) }}
        </button>
      </template>
      <button v-else type="button" class="button" @click="$emit('close')">{{ t(DESK_TEXTS.close) }}</button>
    </div>
  </DialogFrame>
</template>
