<script setup lang="ts">
/** The offers of a choice in the form: typed or pasted, with the comparison that owners will see. */
import { computed, nextTick, ref, shallowRef, useTemplateRef } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import AnnexField from '../annexes/AnnexField.vue';
import AmountField from './AmountField.vue';
import { amountHint, columnNumber, filledWith, O, offerNumber } from './offer-words.ts';
import {
  MAX_CELL,
  MAX_COLUMNS,
  MAX_NAME,
  MAX_OFFERS,
  MIN_OFFERS,
  newOffer,
  offersBody,
  padOffers,
  trimOffers,
  type Comparison,
} from './offers.ts';
import OffersPart from './OffersPart.vue';
import { fillOffers, findTableFault, readTable, transpose, type Table } from './pasted-table.ts';
import { T } from './words.ts';

const { subject, wrong } = defineProps<{
  subject: string;
  /** What is wrong with a field, by its pointer below the question. */
  wrong: (field: string) => string | undefined;
}>();
const comparison = defineModel<Comparison>({ required: true });
const filled = computed(() => trimOffers(comparison.value.offers).length);

/** The last change that replaced or removed something, until anything is typed. */
const change = shallowRef<{ readonly words: Said; readonly before: Comparison; readonly table?: Table | undefined }>();
const undoButton = useTemplateRef<HTMLElement>('undoButton');
async function replace(after: Comparison, words: Said, table?: Table, before = comparison.value): Promise<void> {
  change.value = { words, before, table };
  comparison.value = after;
  await nextTick();
  undoButton.value?.focus();
}
function undo(): void {
  if (change.value) comparison.value = change.value.before;
  change.value = undefined;
}

const pasted = ref('');
const pasteFault = ref<Said>();
function fill(table: Table, before: Comparison): void {
  const fault = findTableFault(table);
  pasteFault.value = fault && O[fault];
  if (fault) return;
  pasted.value = '';
  void replace(fillOffers(table, before), filledWith(table.slice(1).map(([name = '']) => name)), table, before);
}
/** A whole table is also taken in the field of a name, where people try it first. */
function paste(event: ClipboardEvent, isOnlyTables: boolean): void {
  const table = readTable(event.clipboardData?.getData('text/plain') ?? '', comparison.value.columns);
  if (table.length < 3 && !isOnlyTables) return;
  event.preventDefault();
  fill(table, comparison.value);
}

const removed = (name: string): Said => said(T.removed.zh + name, T.removed.en + name);
function removeColumn(at: number): void {
  const { columns, offers } = comparison.value;
  const without = (cells: string[]): string[] => cells.filter((_, index) => index !== at);
  void replace(
    { columns: without(columns), offers: offers.map((offer) => ({ ...offer, cells: without(offer.cells) })) },
    removed(columns[at] ?? ''),
  );
}
function removeOffer(at: number): void {
  const { columns, offers } = comparison.value;
  void replace(
    padOffers({ columns, offers: offers.filter((_, index) => index !== at) }),
    removed(offers[at]?.name ?? ''),
  );
}

const form = useTemplateRef<HTMLElement>('form');
async function add(after: Comparison, parts: string): Promise<void> {
  [comparison.value, change.value] = [after, undefined];
  await nextTick();
  [...(form.value?.querySelectorAll(parts) ?? [])].pop()?.querySelector('input')?.focus();
}
function addColumn(): void {
  const { columns, offers } = comparison.value;
  void add(
    { columns: [...columns, ''], offers: offers.map((offer) => ({ ...offer, cells: [...offer.cells, ''] })) },
    '.offer-columns > div',
  );
}
function addOffer(): void {
  const { columns, offers } = comparison.value;
  void add({ columns, offers: [...offers, newOffer(comparison.value)] }, '.offer-form');
}
</script>

<template>
  <div ref="form" class="offers-form">
    <p class="soft">{{ say(O.order) }} {{ say(O.lastAnswers) }}</p>
    <TextField
      v-model="pasted"
      :label="say(O.paste)"
      :hint="say(O.pasteHint)"
      :lines="2"
      :most="200000"
      :wrong="pasted ? say(O.no_table) : pasteFault && say(pasteFault)"
      optional
      @paste="paste($event, true)"
    />
    <p v-if="change" class="panel" role="status">
      {{ say(change.words) }}
      <button
        v-if="change.table && !findTableFault(transpose(change.table))"
        type="button"
        class="small-button"
        @click="fill(transpose(change.table), change.before)"
        >{{
          say(O.transpose)
        }}</button
      >
      <button ref="undoButton" type="button" class="small-button" @click="undo">{{ say(T.undo) }}</button>
    </p>

    <div @input="change = undefined">
      <h3>{{ say(O.columns) }}</h3>
      <div class="offer-columns">
        <div v-for="(_, index) in comparison.columns" :key="index">
          <TextField
            v-model="comparison.columns[index]!"
            :label="say(columnNumber(index + 1))"
            :most="MAX_NAME"
            :wrong="wrong(`columns/${index}`)"
          />
          <button
            type="button"
            class="small-button"
            :aria-label="`${say(T.remove)} ${say(columnNumber(index + 1))}`"
            @click="removeColumn(index)"
            >{{
              say(T.remove)
            }}</button
          >
        </div>
      </div>
      <p v-if="wrong('columns')" class="complaint">✗ {{ wrong('columns') }}</p>
      <p v-if="comparison.columns.length < MAX_COLUMNS"
        ><button type="button" class="small-button" @click="addColumn">+ {{ say(O.addColumn) }}</button></p
      >

      <div class="offer-forms">
        <fieldset v-for="(offer, index) in comparison.offers" :key="offer.key" class="offer-form">
          <legend>{{ say(offerNumber(index + 1)) }}</legend>
          <TextField
            v-model="offer.name"
            :label="say(O.name)"
            :most="MAX_NAME"
            :wrong="wrong(`offers/${index}/name`) ?? wrong(`offers/${index}`)"
            :optional="index >= filled"
            @paste="paste($event, false)"
          />
          <TextField
            v-for="(column, at) in comparison.columns"
            :key="at"
            v-model="offer.cells[at]!"
            :label="column || say(columnNumber(at + 1))"
            :lines="2"
            :most="MAX_CELL"
            :wrong="wrong(`offers/${index}/cells/${at}`)"
            optional
          />
          <AmountField
            v-model="offer.amount"
            :label="say(O.amount)"
            :hint="say(amountHint(subject))"
            :wrong="wrong(`offers/${index}/amount`)"
          />
          <AnnexField
            v-model="offer.annexes"
            :label="say(O.annexes)"
            :wrong="(field) => wrong(`offers/${index}/${field}`)"
          />
          <button
            v-if="comparison.offers.length > MIN_OFFERS || index < filled"
            type="button"
            class="small-button"
            @click="removeOffer(index)"
            >{{ say(T.remove) }} {{ say(offerNumber(index + 1)) }}</button
          >
        </fieldset>
      </div>
    </div>
    <p v-if="wrong('offers')" class="complaint">✗ {{ wrong('offers') }}</p>
    <p>
      <button v-if="comparison.offers.length < MAX_OFFERS" type="button" class="button" @click="addOffer"
        >+ {{ say(O.addOffer) }}</button
      >
      <small v-if="comparison.offers.length > MIN_OFFERS" class="soft">{{ ' ' }}{{ say(O.scatter) }}</small>
    </p>

    <section v-if="filled > 0" class="offers-preview">
      <h3>{{ say(O.preview) }}</h3>
      <OffersPart :columns="comparison.columns" :offers="offersBody(comparison.offers)" />
    </section>
  </div>
</template>
