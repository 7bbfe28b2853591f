<script setup lang="ts">
/** Edits the offers of a multiple-choice question, which can be typed or pasted, and previews their comparison. */
import { computed, nextTick, ref, shallowRef, useTemplateRef } from 'vue';
import TextField from '../../base/parts/TextField.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import AnnexField from '../annexes/AnnexField.vue';
import AmountField from './AmountField.vue';
import { amountHint, columnNumber, describePastedOffers, OFFER_TEXTS, offerNumber } from './offer-words.ts';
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
import { TEXTS } from './words.ts';

const { subject, wrong } = defineProps<{
  subject: string;
  /** Returns the validation error for a field, given its path within the question. */
  wrong: (field: string) => string | undefined;
}>();
const comparison = defineModel<Comparison>({ required: true });
const filledCount = computed(() => trimOffers(comparison.value.offers).length);

/** The last replacement or removal. It can be undone until the user types something. */
const lastChange = shallowRef<{
  readonly words: Bilingual;
  readonly before: Comparison;
  readonly table?: Table | undefined;
}>();
const undoButton = useTemplateRef<HTMLElement>('undoButton');

async function replace(after: Comparison, words: Bilingual, table?: Table, before = comparison.value): Promise<void> {
  lastChange.value = { words, before, table };
  comparison.value = after;
  await nextTick();
  undoButton.value?.focus();
}

function undo(): void {
  if (lastChange.value) comparison.value = lastChange.value.before;
  lastChange.value = undefined;
}

const pasted = ref('');
const pasteError = ref<Bilingual>();
function fill(table: Table, before: Comparison): void {
  const fault = findTableFault(table);
  pasteError.value = fault && OFFER_TEXTS[fault];
  if (fault) return;

  pasted.value = '';
  void replace(
    fillOffers(table, before),
    describePastedOffers(table.slice(1).map(([name = '']) => name)),
    table,
    before,
  );
}

/** Name fields also accept a pasted table, because that is where people tend to try first. */
function paste(event: ClipboardEvent, isOnlyTables: boolean): void {
  const table = readTable(event.clipboardData?.getData('text/plain') ?? '', comparison.value.columns);
  if (table.length < 3 && !isOnlyTables) return;
  event.preventDefault();
  fill(table, comparison.value);
}

const describeRemoval = (name: string): Bilingual => bilingual(TEXTS.removed.zh + name, TEXTS.removed.en + name);
function removeColumn(at: number): void {
  const { columns, offers } = comparison.value;
  const omitColumn = (cells: string[]): string[] => cells.filter((_, index) => index !== at);
  void replace(
    { columns: omitColumn(columns), offers: offers.map((offer) => ({ ...offer, cells: omitColumn(offer.cells) })) },
    describeRemoval(columns[at] ?? ''),
  );
}

function removeOffer(at: number): void {
  const { columns, offers } = comparison.value;
  void replace(
    padOffers({ columns, offers: offers.filter((_, index) => index !== at) }),
    describeRemoval(offers[at]?.name ?? ''),
  );
}

const form = useTemplateRef<HTMLElement>('form');
async function addAndFocus(after: Comparison, selector: string): Promise<void> {
  comparison.value = after;
  lastChange.value = undefined;

  await nextTick();
  [...(form.value?.querySelectorAll(selector) ?? [])].pop()?.querySelector('input')?.focus();
}

function addColumn(): void {
  const { columns, offers } = comparison.value;
  void addAndFocus(
    { columns: [...columns, ''], offers: offers.map((offer) => ({ ...offer, cells: [...offer.cells, ''] })) },
    '.offer-columns > div',
  );
}

function addOffer(): void {
  const { columns, offers } = comparison.value;
  void addAndFocus({ columns, offers: [...offers, newOffer(comparison.value)] }, '.offer-form');
}
</script>

<template>
  <div ref="form" class="offers-form">
    <p class="soft">{{ t(OFFER_TEXTS.order) }} {{ t(OFFER_TEXTS.lastAnswers) }}</p>
    <TextField
      v-model="pasted"
      :label="t(OFFER_TEXTS.paste)"
      :hint="t(OFFER_TEXTS.pasteHint)"
      :lines="2"
      :most="200000"
      :wrong="pasted ? t(OFFER_TEXTS.no_table) : pasteError && t(pasteError)"
      optional
      @paste="paste($event, true)"
    />
    <p v-if="lastChange" class="panel" role="status">
      {{ t(lastChange.words) }}
      <button
        v-if="lastChange.table && !findTableFault(transpose(lastChange.table))"
        type="button"
        class="small-button"
        @click="fill(transpose(lastChange.table), lastChange.before)"
      >
        {{ t(OFFER_TEXTS.transpose) }}
      </button>
      <button ref="undoButton" type="button" class="small-button" @click="undo">{{ t(TEXTS.undo) }}</button>
    </p>

    <div @input="lastChange = undefined">
      <h3>{{ t(OFFER_TEXTS.columns) }}</h3>
      <div class="offer-columns">
        <div v-for="(_, index) in comparison.columns" :key="index">
          <TextField
            v-model="comparison.columns[index]!"
            :label="t(columnNumber(index + 1))"
            :most="MAX_NAME"
            :wrong="wrong(`columns/${index}`)"
          />
          <button
            type="button"
            class="small-button"
            :aria-label="`${t(TEXTS.remove)} ${t(columnNumber(index + 1))}`"
            @click="removeColumn(index)"
          >
            {{ t(TEXTS.remove) }}
          </button>
        </div>
      </div>
      <p v-if="wrong('columns')" class="complaint">✗ {{ wrong('columns') }}</p>
      <p v-if="comparison.columns.length < MAX_COLUMNS">
        <button type="button" class="small-button" @click="addColumn">+ {{ t(OFFER_TEXTS.addColumn) }}</button>
      </p>

      <div class="offer-forms">
        <fieldset v-for="(offer, index) in comparison.offers" :key="offer.key" class="offer-form">
          <legend>{{ t(offerNumber(index + 1)) }}</legend>
          <TextField
            v-model="offer.name"
            :label="t(OFFER_TEXTS.name)"
            :most="MAX_NAME"
            :wrong="wrong(`offers/${index}/name`) ?? wrong(`offers/${index}`)"
            :optional="index >= filledCount"
            @paste="paste($event, false)"
          />
          <TextField
            v-for="(column, at) in comparison.columns"
            :key="at"
            v-model="offer.cells[at]!"
            :label="column || t(columnNumber(at + 1))"
            :lines="2"
            :most="MAX_CELL"
            :wrong="wrong(`offers/${index}/cells/${at}`)"
            optional
          />
          <AmountField
            v-model="offer.amount"
            :label="t(OFFER_TEXTS.amount)"
            :hint="t(amountHint(subject))"
            :wrong="wrong(`offers/${index}/amount`)"
          />
          <AnnexField
            v-model="offer.annexes"
            :label="t(OFFER_TEXTS.annexes)"
            :wrong="(field) => wrong(`offers/${index}/${field}`)"
          />
          <button
            v-if="comparison.offers.length > MIN_OFFERS || index < filledCount"
            type="button"
            class="small-button"
            @click="removeOffer(index)"
          >
            {{ t(TEXTS.remove) }}
            {{ t(offerNumber(index + 1)) }}
          </button>
        </fieldset>
      </div>
    </div>
    <p v-if="wrong('offers')" class="complaint">✗ {{ wrong('offers') }}</p>
    <p>
      <button v-if="comparison.offers.length < MAX_OFFERS" type="button" class="button" @click="addOffer">
        {{ '+' }}
        {{ t(OFFER_TEXTS.addOffer) }}
      </button>
      <small v-if="comparison.offers.length > MIN_OFFERS" class="soft">
        {{ ' ' }}{{ t(OFFER_TEXTS.scatter) }}
      </small>
    </p>

    <section v-if="filledCount > 0" class="offers-preview">
      <h3>{{ t(OFFER_TEXTS.preview) }}</h3>
      <OffersPart :columns="comparison.columns" :offers="offersBody(comparison.offers)" />
    </section>
  </div>
</template>
