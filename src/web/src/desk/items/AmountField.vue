<script setup lang="ts">
/**
 * An amount that is entered in yuan and stored in fen. The field shows the parsed value, and invalid input prevents the
 * form from being submitted.
 */
import { computed, ref, useTemplateRef, watch, watchPostEffect, type ComponentPublicInstance } from 'vue';
import { money } from '../../base/money.ts';
import TextField from '../../base/parts/TextField.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { readAmount, readBalance, writeAmount } from './amount.ts';

const { balance, signed } = defineProps<{
  label: string;
  wrong?: string | undefined;
  hint?: string;
  /** Whether this is an accounting figure, which is required and may be zero. */
  balance?: boolean;
  /** Whether negative amounts are allowed. */
  signed?: boolean;
}>();
const amount = defineModel<number | null>({ required: true });

const EXAMPLE = bilingual('例：12,000 或 1.2万', 'For example: 12,000');
const ERRORS = {
  form: bilingual('看不懂这个金额。请只写一个数，例如 12,000 或 1.2万', 'Enter a single number, such as 12,000'),
  fraction: bilingual('金额最多写到分，例如 12,000.50', 'An amount has at most two decimals, such as 12,000.50'),
  zero: bilingual(
    '金额要大于 0；不涉及钱的，请留空',
    'The amount must be more than 0; leave it empty if nothing is paid',
  ),
  large: bilingual('金额太大，请核对单位：这里填的是元', 'The amount is too large; check that it is in yuan'),
};

const text = ref(writeAmount(amount.value));
const parsed = computed(() => {
  const result = signed ? readBalance(text.value) : readAmount(text.value);
  return balance && 'fault' in result && result.fault === 'zero' ? { fen: 0 } : result;
});
const fen = computed(() => ('fen' in parsed.value ? parsed.value.fen : null));
const errorMessage = computed(() => ('fault' in parsed.value ? t(ERRORS[parsed.value.fault]) : ''));
const preview = computed(() => (fen.value === null ? t(EXAMPLE) : `= ${t(money(fen.value))}`));

watch(fen, () => (amount.value = fen.value));
watch(amount, () => {
  if (amount.value !== fen.value) text.value = writeAmount(amount.value);
});

const field = useTemplateRef<ComponentPublicInstance>('field');
watchPostEffect(() =>
  (field.value?.$el as HTMLElement | undefined)?.querySelector('input')?.setCustomValidity(errorMessage.value),
);
</script>

<template>
  <TextField
    ref="field"
    v-model="text"
    :label="label"
    :hint="`${preview}\u2003${hint ?? ''}`.trim()"
    :wrong="errorMessage || wrong"
    :most="40"
    :optional="!balance"
  />
</template>
