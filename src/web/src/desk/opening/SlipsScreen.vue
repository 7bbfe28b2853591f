<script setup lang="ts">
/** Prints a test slip, the slips for each stairwell, and reprints of damaged slips. */
import { ref, shallowRef } from 'vue';
import { useForm } from '../../base/form.ts';
import { remember, remembered } from '../../base/memory.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import SheetView from '../parts/SheetView.vue';
import TestPage from '../parts/TestPage.vue';
import { nameStair } from '../words.ts';
import ReprintDialog from './ReprintDialog.vue';
import { countPaperSlips, readStairs } from './steps.ts';
import { SLIP_TEXTS } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const params = { path: { community, poll } };
const slipsQuery = useQuery(async () => {
  const [details, stairs] = await Promise.all([
    read(api.GET('/api/v1/communities/{community}/polls/{poll}', { params })),
    readStairs(community, poll),
  ]);
  return { contact: details.contact, stairs: stairs.filter((stair) => countPaperSlips(stair) > 0) };
});

/** The service does not track which stairwells have been printed, so the browser tab remembers them. */
const STORAGE_KEY = `yepiao.desk.printed.${poll}`;
const printed = ref(new Set((remembered(STORAGE_KEY) ?? '').split('\n').filter(Boolean)));

function markPrinted(names: readonly string[]): void {
  printed.value = new Set([...printed.value, ...names]);
  remember(STORAGE_KEY, [...printed.value].join('\n'));
}

interface Sheet {
  readonly html: string;
  readonly name: string;
  readonly stairs: readonly string[];
}

const savesPaper = ref(false);
const sheet = shallowRef<Sheet>();
const { sending, problem, send } = useForm();
const nameOf = (stair: Schema<'SlipsOfStair'>): string => nameStair(stair).zh;

const showSheet = (selection: Schema<'SheetAsked'>, name: string, stairs: readonly string[]): Promise<void> =>
  send(async () => {
    const html = await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/slips/sheet', {
        params,
        body: { ...selection, size: savesPaper.value ? 'quarter' : 'whole' },
        parseAs: 'text',
      }),
    );
    sheet.value = { html, name, stairs };
  });

/** The stairwell whose reprint dialog is open. */
const stairToReprint = shallowRef<Schema<'SlipsOfStair'>>();
function reprint(numbers: number[]): Promise<void> {
  stairToReprint.value = undefined;
  return showSheet({ numbers }, t(SLIP_TEXTS.reprint), []);
}
</script>

<template>
  <p class="back"><RouterLink :to="linkTo('opening', community, poll)">← {{ t(SLIP_TEXTS.back) }}</RouterLink></p>
  <h1>{{ t(SLIP_TEXTS.heading) }}</h1>
  <AskedPart v-slot="{ value: { contact, stairs } }" :asked="slipsQuery">
    <p v-if="stairs.length === 0" class="empty">{{ t(SLIP_TEXTS.none) }}</p>
    <p v-else-if="!hasPublicAddress()" class="panel warn">{{ t(SLIP_TEXTS.noAddress) }}</p>
    <template v-else>
      <p class="panel warn">{{ t(SLIP_TEXTS.secret) }}</p>
      <p v-if="!contact" class="panel bad">
        {{ t(SLIP_TEXTS.contact) }}
        <RouterLink :to="linkTo('items', community, poll)">{{ t(SLIP_TEXTS.fill) }}</RouterLink>
      </p>
      <FormProblem :problem="problem" />
      <section class="card">
        <p>{{ t(savesPaper ? SLIP_TEXTS.pages : SLIP_TEXTS.wholePages) }}</p>
        <p>
          <label class="choice"><input v-model="savesPaper" type="checkbox" /> {{ t(SLIP_TEXTS.savesPaper) }}</label>
        </p>
        <TestPage :poll="poll" />
        <p>
          <button
            type="button"
            class="button"
            :class="{ main: printed.size === 0 }"
            :disabled="sending"
            @click="showSheet({ number: 1 }, t(SLIP_TEXTS.trial), [])"
          >
            {{ t(SLIP_TEXTS.trial) }}
          </button>
          <span class="hint">{{ t(SLIP_TEXTS.trialHint) }}</span>
        </p>
        <div class="scroll">
          <table class="list">
            <thead>
              <tr>
                <th>{{ t(SLIP_TEXTS.place) }}</th>
                <th class="number">{{ t(SLIP_TEXTS.count) }}</th>
                <th class="number">{{ t(SLIP_TEXTS.state) }}</th>
                <td></td>
              </tr>
            </thead>
            <tbody>
              <tr v-for="stair in stairs" :key="nameOf(stair)">
                <td>{{ t(nameStair(stair)) }}</td>
                <td class="number">{{ countPaperSlips(stair) }}</td>
                <td class="number">{{ countPaperSlips(stair) - stair.waiting }}</td>
                <td>
                  <button
                    type="button"
                    class="small-button"
                    :disabled="sending"
                    :aria-label="`${t(SLIP_TEXTS.print)} ${t(nameStair(stair))}`"
                    @click="showSheet({ building: stair.building, stair: stair.stair }, nameOf(stair), [nameOf(stair)])"
                  >
                    {{ t(SLIP_TEXTS.print) }}
                  </button>
                  {{ ' ' }}<button
                    v-if="stair.waiting > 0"
                    type="button"
                    class="small-button"
                    :aria-label="`${t(SLIP_TEXTS.reprint)} ${t(nameStair(stair))}`"
                    @click="stairToReprint = stair"
                  >
                    {{ t(SLIP_TEXTS.reprint) }}
                  </button>
                  <small v-if="printed.has(nameOf(stair))" class="is-good"> ✓ {{ t(SLIP_TEXTS.opened) }}</small>
                </td>
              </tr>
            </tbody>
          </table>
        </div>
        <p class="actions">
          <button
            type="button"
            class="button"
            :disabled="sending"
            @click="showSheet({}, t(SLIP_TEXTS.all), stairs.map(nameOf))"
          >
            {{ t(SLIP_TEXTS.all) }}
          </button>
        </p>
      </section>
    </template>
    <ReprintDialog
      v-if="stairToReprint"
      :community="community"
      :poll="poll"
      :place="stairToReprint"
      @close="stairToReprint = undefined"
      @picked="reprint"
    />
    <SheetView
      v-if="sheet"
      :html="sheet.html"
      :name="sheet.name"
      prints-at-once
      @close="sheet = undefined"
      @printed="markPrinted(sheet.stairs)"
    />
  </AskedPart>
</template>
