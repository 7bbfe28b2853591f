<script setup lang="ts">
/** Prints ballots, records deliveries and marks homes as seen at a box, for the selection or for one row. */
import { Printer } from 'lucide';
import { computed, ref, shallowRef } from 'vue';
import { useRouter } from 'vue-router';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import { issueMissingPapers, readBallots, suggestBoxNames } from '../papers/issue.ts';
import { describePages, PRINT_TEXTS } from '../papers/print-words.ts';
import { splitNames } from '../papers/witnesses.ts';
import SheetView from '../parts/SheetView.vue';
import { tell } from '../told.ts';
import { DESK_TEXTS } from '../words.ts';
import { canDeliver, canPrint, canTick, changeTicks, takePrintJob } from './bulk.ts';
import DeliveryDialog from './DeliveryDialog.vue';
import { isPostal, type Home, type ListContext } from './homes.ts';
import type { Selection } from './selection.ts';
import { BULK } from './words.ts';

const { context, details, selection } = defineProps<{
  context: ListContext;
  details: Schema<'Poll'>;
  selection: Selection;
  /** Whether more homes are being added to the selection. */
  isIncomplete: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();
const { path } = context;

const toPrint = computed(() => (context.mayPrint ? selection.list().filter(canPrint) : []));
const printJob = computed(() => takePrintJob(toPrint.value));
const postalCount = computed(() => printJob.value.filter(isPostal).length);
const toTick = computed(() => (context.mayTick ? selection.list().filter(canTick) : []));
const toDeliver = computed(() =>
  context.mayRecord && !context.summary.paper_only ? selection.list().filter(canDeliver) : [],
);
const needsTeller = computed(
  () => !context.mayPrint && selection.list().some(({ action }) => action === 'print_paper'),
);

const printSetup = useQuery(async () => {
  if (!context.mayPrint) return undefined;

  const [boxes, { pages }] = await Promise.all([
    api.GET('/api/v1/communities/{community}/polls/{poll}/papers/boxes', { params: { path } }),
    api.GET('/api/v1/communities/{community}/polls/{poll}/papers/layout', { params: { path } }),
  ]);
  return { boxNames: suggestBoxNames({ details, boxes }), pages };
});
const typedBoxes = ref<string>();
const knownBoxes = computed(() => printSetup.value?.boxNames ?? []);
const boxNames = computed(() => [...new Set([...knownBoxes.value, ...splitNames(typedBoxes.value ?? '')])]);

const { sending, problem, send } = useForm();
const router = useRouter();
const sheet = shallowRef<string>();
let isHandOutNext = false;

const print = (homes: readonly Home[]): Promise<void> =>
  send(async () => {
    const numbers = homes.map(({ number }) => number);
    await issueMissingPapers(path, numbers, boxNames.value);
    sheet.value = await readBallots(path, { numbers });

    selection.set(homes, false);
    const isLastJob = toPrint.value.length === 0 && context.summary.to_print.every((one) => numbers.includes(one));
    // Ballots that were asked for are handed over one by one, from their rows.
    isHandOutNext = isLastJob && homes.length > 1 && homes.some(({ state }) => state !== 'wants_paper');

    tell(BULK.printed(homes.length));
    emit('changed');
  });

function closeSheet(): void {
  sheet.value = undefined;
  if (isHandOutNext) void router.push(linkTo('papers', path.community, path.poll));
}

const tick = (homes: readonly Home[]): Promise<void> =>
  send(async () => {
    await changeTicks(path, homes, 'tick');

    finish(homes);
    tell(BULK.ticked(homes.length), async () => {
      await changeTicks(path, homes, 'untick');
      emit('changed');
    });
  });

const delivering = shallowRef<readonly Home[]>();

/** The homes that an action on the selection skipped must not be carried into the next one. */
function finish(homes: readonly Home[]): void {
  if (homes === toTick.value || homes === toDeliver.value) selection.clear();
  else selection.set(homes, false);

  delivering.value = undefined;
  emit('changed');
}

/** Takes one home's next action. */
function act(home: Home): void {
  if (home.action === 'tick') void tick([home]);
  else if (home.action === 'deliver_slip') delivering.value = [home];
  // The bar then asks for a box.
  else if (boxNames.value.length === 0) selection.set([home], true);
  else void print([home]);
}
defineExpose({ act });
</script>

<template>
  <FormProblem :problem="problem ?? printSetup.problem" />
  <footer v-if="selection.list().length > 0" class="selection">
    <div class="grow">
      <b role="status">{{ t(BULK.selected(selection.list().length)) }}</b>
      <span v-if="needsTeller" class="soft apart">{{ t(BULK.tellersPrint) }}</span>
      <span v-if="postalCount > 0" class="soft apart">{{ t(BULK.postal(postalCount)) }}</span>
      <span v-if="toPrint.length > printJob.length" class="soft apart">
        {{ t(BULK.later(toPrint.length - printJob.length)) }}
      </span>
      <template v-if="printJob.length > 0 && printSetup.value">
        <p class="small is-warn">
          {{ t(PRINT_TEXTS.oneSide) }}{{ t(describePages(printSetup.value.pages)) }}
        </p>
        <p v-if="knownBoxes.length > 0" class="small">
          {{ t(PRINT_TEXTS.boxes) }}<span lang="zh-CN">{{ knownBoxes.join('、') }}</span>
          <button v-if="typedBoxes === undefined" type="button" class="small-button apart" @click="typedBoxes = ''">
            {{ t(BULK.changeBoxes) }}
          </button>
        </p>
        <TextField
          v-if="typedBoxes !== undefined || knownBoxes.length === 0"
          :model-value="typedBoxes ?? ''"
          :label="t(PRINT_TEXTS.boxNames)"
          :hint="t(PRINT_TEXTS.boxNamesHint)"
          :most="800"
          :wrong="boxNames.length === 0 ? t(PRINT_TEXTS.boxNeeded) : undefined"
          @update:model-value="typedBoxes = $event"
        />
      </template>
    </div>
    <div>
      <button type="button" class="button" @click="selection.clear()">{{ t(DESK_TEXTS.cancel) }}</button>
      <button
        v-if="toDeliver.length > 0"
        type="button"
        class="button"
        :class="{ main: printJob.length + toTick.length === 0 }"
        :disabled="isIncomplete"
        @click="delivering = toDeliver"
      >
        {{ t(BULK.deliver(toDeliver.length)) }}
      </button>
      <button
        v-if="toTick.length > 0"
        type="button"
        class="button"
        :class="{ main: printJob.length === 0 }"
        :disabled="sending || isIncomplete"
        @click="tick(toTick)"
      >
        {{ t(BULK.tick(toTick.length)) }}
      </button>
      <button
        v-if="printJob.length > 0"
        type="button"
        class="button main"
        :disabled="sending || isIncomplete || boxNames.length === 0"
        @click="print(printJob)"
      >
        <AppIcon :icon="Printer" />{{ t(BULK.print(printJob.length)) }}
      </button>
    </div>
  </footer>
  <DeliveryDialog
    v-if="delivering"
    :context="context"
    :homes="delivering"
    :after-undo="() => $emit('changed')"
    @close="delivering = undefined"
    @done="finish(delivering)"
  />
  <SheetView v-if="sheet" :html="sheet" :name="t(PRINT_TEXTS.ballots)" prints-at-once @close="closeSheet" />
</template>
