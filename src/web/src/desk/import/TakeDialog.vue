<script setup lang="ts">
/** Asks for confirmation before applying an import, and warns about removed flats and republishing. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { count } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import EffectsNote from '../parts/EffectsNote.vue';
import { W } from '../words.ts';
import WarningsPart from './WarningsPart.vue';
import { T } from './words.ts';

const { lost, published } = defineProps<{
  /** The number of flats that will be removed from the roll. */
  lost: number;
  /** Whether the roll being replaced is on public display. */
  published: boolean;
  effects: Schema<'RollEffects'> | undefined;
  warnings: readonly Schema<'ImportNote'>[];
  sending: boolean;
}>();
defineEmits<{ close: []; take: [] }>();
const removalWarning = computed(() =>
  said(
    `${count(lost)} 套房会从名册去掉，它们的业主不能再投票。`,
    `${count(lost)} flat${lost === 1 ? '' : 's'} will be removed from the roll, and the owners will no longer be able to vote.`,
  ),
);
const removeLabel = computed(() => said(`去掉 ${count(lost)} 套，采用`, `Remove ${count(lost)} and use this roll`));
</script>

<template>
  <DialogFrame :heading="say(T.useRoll)" @close="$emit('close')">
    <p v-if="lost > 0" class="panel bad"><strong>{{ say(removalWarning) }}</strong></p>
    <WarningsPart :warnings="warnings" />
    <EffectsNote v-if="effects" :effects="effects" />
    <p v-if="published" class="panel warn">{{ say(T.published) }}</p>
    <p>{{ say(T.useRollNote) }}</p>
    <div class="actions">
      <button
        type="button"
        class="button"
        :class="lost > 0 ? 'danger' : 'main'"
        :disabled="sending"
        @click="$emit('take')"
        >{{
          say(lost > 0 ? removeLabel : T.useRoll)
        }}</button
      >
      <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
    </div>
  </DialogFrame>
</template>
