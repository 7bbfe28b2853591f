<script setup lang="ts">
/** Sets one limit for the whole service or for one community. */
import { computed, ref } from 'vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { DESK_TEXTS } from '../words.ts';
import { LIMITS, TEXTS, type Limit } from './words.ts';

const { limit } = defineProps<{ limit: Limit }>();
const emit = defineEmits<{ close: []; saved: [] }>();

const MIB_PER_GIB = 1024;
const isSize = limit.name.endsWith('_mib');
// Sizes are entered in the same unit that the tables use.
const isInGigabytes = isSize && (limit.amount ?? MIB_PER_GIB) >= MIB_PER_GIB;
const unit = isInGigabytes ? MIB_PER_GIB : 1;

const amountText = ref(limit.amount === undefined ? '' : String(Number((limit.amount / unit).toFixed(3))));
const isMistyped = ref(false);
const labels = computed(() => LIMITS[limit.name]);
const heading = computed(() => {
  if (!limit.community) return labels.value.name;
  return limit.name === 'estate_mib'
    ? TEXTS.changeFiles(limit.community.name)
    : TEXTS.changeMessages(limit.community.name);
});

/** Omitting the amount resets the limit to its default. */
const [save, { sending, problem, wrong, key }] = useAction(async (amount?: number) => {
  const body = {
    limit: limit.name,
    ...(limit.community && { community: limit.community.id }),
    ...(amount !== undefined && { amount }),
  };
  await api.POST('/api/v1/system/limits', { params: { header: key(body) }, body });
  emit('saved');
});

async function submit(): Promise<void> {
  const digits = amountText.value.normalize('NFKC').replace(/[\s,]/g, '');
  isMistyped.value = !(isInGigabytes ? /^\d+(?:\.\d+)?$/ : /^\d+$/).test(digits);
  if (!isMistyped.value) await save(Math.round(Number(digits) * unit));
}
</script>

<template>
  <DialogFrame :heading="t(heading)" @close="$emit('close')">
    <form novalidate @submit.prevent="submit">
      <FormProblem :problem="problem" />
      <TextField
        v-model="amountText"
        :label="t(isSize && !isInGigabytes ? TEXTS.megabytes : labels.label)"
        :hint="t(labels.hint)"
        :most="12"
        :inputmode="isInGigabytes ? 'text' : 'numeric'"
        :wrong="isMistyped ? t(isInGigabytes ? TEXTS.notASize : TEXTS.notANumber) : wrong['amount']"
      />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending">{{ t(DESK_TEXTS.save) }}</button>
        <button v-if="limit.isOwn" type="button" class="button" :disabled="sending" @click="save()">
          {{ t(TEXTS.reset) }}
        </button>
        <button type="button" class="button" @click="$emit('close')">{{ t(DESK_TEXTS.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
