<script setup lang="ts">
/**
 * A sum of money, typed in yuan and kept in fen. It says back what it understood, and a text that is no sum stops its
 * form.
 */
import { computed, ref, useTemplateRef, watch, watchPostEffect, type ComponentPublicInstance } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { money } from '../../base/money.ts';
import TextField from '../../base/parts/TextField.vue';
import { readAmount, readBalance, writeAmount } from './amount.ts';

const {
  label,
  wrong = '',
  hint = '',
  balance = false,
  signed = false,
} = defineProps<{
  label: string;
  wrong?: string | undefined;
  hint?: string;
  /** A figure of accounts: it has to be given, and may be 0. */
  balance?: boolean;
  /** It may be below 0. */
  signed?: boolean;
}>();
const amount = defineModel<number | null>({ required: true });

const EXAMPLE = said('例：12,000 或 1.2万', 'For example: 12,000');
const FAULTS = {
  form: said('看不懂这个金额。请只写一个数，例如 12,000 或 1.2万', 'Enter a single number, such as 12,000'),
  fraction: said('金额最多写到分，例如 12,000.50', 'An amount has at most two decimals, such as 12,000.50'),
  zero: said('金额要大于 0；不涉及钱的，请留空', 'The amount must be more than 0; leave it empty if nothing is paid'),
  large: said('金额太大，请核对单位：这里填的是元', 'The amount is too large; check that it is in yuan'),
};

const text = ref(writeAmount(amount.value));
const reading = computed(() => {
  const read = signed ? readBalance(text.value) : readAmount(text.value);
  return balance && 'fault' in read && read.fault === 'zero' ? { fen: 0 } : read;
});
const fen = computed(() => ('fen' in reading.value ? reading.value.fen : null));
const complaint = computed(() => ('fault' in reading.value ? say(FAULTS[reading.value.fault]) : ''));
const understood = computed(() => (fen.value === null ? say(EXAMPLE) : `= ${say(money(fen.value))}`));

watch(fen, () => (amount.value = fen.value));
watch(amount, () => {
  if (amount.value !== fen.value) text.value = writeAmount(amount.value);
});
const field = useTemplateRef<ComponentPublicInstance>('field');
watchPostEffect(() =>
  (field.value?.$el as HTMLElement | undefined)?.querySelector('input')?.setCustomValidity(complaint.value),
);
</script>

<template>
  <TextField
    ref="field"
    v-model="text"
    :label="label"
    :hint="`${understood}\u2003${hint}`.trim()"
    :wrong="complaint || wrong"
    :most="40"
    :optional="!balance"
  />
</template>
