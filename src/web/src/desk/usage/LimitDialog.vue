<script setup lang="ts">
/** Sets one limit for the whole service or for one community. */
import { computed, ref } from 'vue';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { api, read } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { W } from '../words.ts';
import { LIMITS, T, type Limit } from './words.ts';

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
  if (!limit.estate) return labels.value.name;
  return limit.name === 'estate_mib' ? T.changeFiles(limit.estate.name) : T.changeMessages(limit.estate.name);
});
const { sending, problem, wrong, key, send } = useForm();

/** Omitting the amount resets the limit to its default. */
const save = (amount?: number): Promise<void> =>
  send(async () => {
    const body = {
      limit: limit.name,
      ...(limit.estate && { community: limit.estate.id }),
      ...(amount !== undefined && { amount }),
    };
    await read(api.POST('/api/v1/system/limits', { params: { header: key(body) }, body }));
    emit('saved');
  });

async function submit(): Promise<void> {
  const digits = amountText.value.normalize('NFKC').replace(/[\s,]/g, '');
  isMistyped.value = !(isInGigabytes ? /^\d+(?:\.\d+)?$/ : /^\d+$/).test(digits);
  if (!isMistyped.value) await save(Math.round(Number(digits) * unit));
}
</script>

<template>
  <DialogFrame :heading="say(heading)" @close="$emit('close')">
    <form novalidate @submit.prevent="submit">
      <FormProblem :problem="problem" />
      <TextField
        v-model="amountText"
        :label="say(isSize && !isInGigabytes ? T.megabytes : labels.label)"
        :hint="say(labels.hint)"
        :most="12"
        :inputmode="isInGigabytes ? 'text' : 'numeric'"
        :wrong="isMistyped ? say(isInGigabytes ? T.notASize : T.notANumber) : wrong['amount']"
      />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending">{{ say(W.save) }}</button>
        <button v-if="limit.isOwn" type="button" class="button" :disabled="sending" @click="save()">{{
          say(T.reset)
        }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
