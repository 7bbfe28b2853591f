<script setup lang="ts">
/** The form in which one teller counts the envelopes, enters the votes and submits the totals. */
import { computed } from 'vue';
import { ask, type Schema } from '../../base/asked.ts';
import { area } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { api, read } from '../client.ts';
import type { Draft } from '../draft.ts';
import type { CountFields } from './count-draft.ts';
import { listTallyRows } from './lines.ts';
import PaperEntry from './PaperEntry.vue';
import { addPapers, readCount, readTotals, type Item } from './tally.ts';
import { askForUnused, BALANCE, explainUnused, T } from './words.ts';

const { community, poll, items, papers, draft } = defineProps<{
  community: string;
  poll: string;
  items: readonly Item[];
  papers: Schema<'Papers'>;
  draft: Draft<CountFields>;
}>();
const emit = defineEmits<{ done: [] }>();

const { fields } = draft;
const paperAreas = ask(() =>
  read(api.GET('/api/v1/communities/{community}/polls/{poll}/papers/areas', { params: { path: { community, poll } } })),
);

const PILES = ['valid', 'void', 'duplicate', 'unused'] as const;
type Pile = (typeof PILES)[number];
const MEASURES = ['people', 'area'] as const;
const entryMethods = computed(
  () =>
    [
      { value: 'papers', name: say(T.byPaper) },
      { value: 'totals', name: say(T.byTotals) },
    ] as const,
);

const counted = computed(() =>
  fields.how === 'papers'
    ? { totals: addPapers(items, fields.papers), unreadable: [] as string[] }
    : readTotals(items, fields.totals),
);
const questions = computed(() => listTallyRows(items, counted.value.totals));
const differs = (pointer: string): boolean =>
  papers.differences.some((difference) => `${difference}/`.startsWith(`${pointer}/`));
const differing = computed(() =>
  questions.value.flatMap(({ title, lines }) =>
    lines.filter(({ pointer }) => differs(pointer)).map((line) => ({ title, ...line })),
  ),
);

const { sending, problem, wrong, key, send } = useForm();
const findLineError = (pointer: string): string | undefined =>
  counted.value.unreadable.includes(pointer) ? say(T.badNumber) : wrong[`questions${pointer}`];

// Spare serials are never printed, so the teller cannot count them and the number is prefilled.
const pileText = (kind: Pile): string => fields.piles[kind] ?? (kind === 'unused' ? String(papers.balance.unused) : '');
// Unreadable input is sent as 0. The service reports an error if it expects a different number.
const pile = (kind: Pile): number => readCount(pileText(kind)) ?? 0;

function findPileError(kind: Pile): string | undefined {
  if (kind !== 'unused') return wrong[`pile/${kind}`];
  return pile(kind) === papers.balance.unused ? undefined : say(askForUnused(papers.balance.unused));
}

const submitCount = (): Promise<void> =>
  send(async () => {
    const body = {
      pile: { valid: pile('valid'), void: pile('void'), duplicate: pile('duplicate'), unused: pile('unused') },
      questions: counted.value.totals,
    };
    await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/papers/tally', {
        params: { path: { community, poll }, header: key(body) },
        body,
      }),
    );

    fields.round = papers.round;
    emit('done');
  });
</script>

<template>
  <div v-if="differing.length > 0" class="panel warn" role="status">
    <p>{{ say(T.differ) }}</p>
    <ul>
      <li v-for="{ title, name, pointer } in differing" :key="pointer"
        ><span lang="zh-CN">{{ title }}</span> · {{ say(name) }}</li
      >
    </ul>
  </div>
  <section class="card">
    <h2>{{ say(T.piles) }}</h2>
    <p class="hint">{{ say(T.pilesHint) }}</p>
    <div class="side-by-side piles">
      <TextField
        v-for="kind in PILES"
        :key="kind"
        :model-value="pileText(kind)"
        :label="say(BALANCE[kind])"
        inputmode="numeric"
        optional
        :wrong="findPileError(kind)"
        @update:model-value="fields.piles[kind] = $event"
      />
    </div>
    <p>{{ say(explainUnused(papers.balance)) }}</p>
  </section>
  <section class="card">
    <h2>{{ say(T.votes) }}</h2>
    <ChoiceField v-model="fields.how" class="inline" :label="say(T.how)" :choices="entryMethods" />
    <template v-if="fields.how === 'papers'">
      <p class="hint">{{ say(T.staysHere) }}</p>
      <AskedPart v-slot="{ value: { areas } }" :asked="paperAreas">
        <PaperEntry v-model="fields.papers" :items="items" :areas="areas" />
      </AskedPart>
    </template>
  </section>
  <section class="card">
    <h2>{{ say(T.totals) }}</h2>
    <div v-for="({ title, lines }, index) in questions" :key="index" class="scroll">
      <table class="list totals">
        <caption lang="zh-CN">{{ title }}</caption>
        <thead>
          <tr
            ><td></td
            ><th v-for="measure in MEASURES" :key="measure" scope="col" class="number">{{ say(T[measure]) }}</th></tr
          >
        </thead>
        <tbody>
          <tr v-for="{ pointer, name, weight } in lines" :key="pointer" :class="{ chosen: differs(pointer) }">
            <th scope="row"
              >{{ say(name) }}
              <span v-if="findLineError(pointer)" class="complaint">✗ {{ findLineError(pointer) }}</span></th
            >
            <td v-for="measure in MEASURES" :key="measure" class="number">
              <input
                v-if="fields.how === 'totals'"
                v-model="fields.totals[`${pointer}/${measure}`]"
                type="text"
                inputmode="decimal"
                placeholder="0"
                :aria-label="`${title} ${say(name)} ${say(T[measure])}`"
              />
              <template v-else>{{ measure === 'area' ? say(area(weight.area)) : weight.people }}</template>
            </td>
          </tr>
        </tbody>
      </table>
      <p
        v-for="message in [findLineError(`/${index}`), findLineError(`/${index}/options`)].filter(Boolean)"
        :key="message!"
        class="complaint"
        >✗ {{ message }}</p
      >
    </div>
    <FormProblem :problem="problem" />
    <p class="actions"
      ><button
        type="button"
        class="button main"
        :disabled="sending || counted.unreadable.length > 0"
        @click="submitCount"
        >{{
          say(T.handIn)
        }}</button
      ></p
    >
  </section>
</template>
