<script setup lang="ts">
/** Before a file becomes the roll: what is lost, and what has to be published again. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { count } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import EffectsNote from '../parts/EffectsNote.vue';
import { W } from '../words.ts';
import { T } from './words.ts';

const { lost, published } = defineProps<{
  /** Flats that the roll loses. */
  lost: number;
  /** Whether a roll hangs that this one would replace. */
  published: boolean;
  effects: Schema<'RollEffects'> | undefined;
  sending: boolean;
}>();
defineEmits<{ close: []; take: [] }>();
const LOST = computed(() =>
  said(
    `${count(lost)} 套房会从名册去掉，它们的业主不能再投票。`,
    `${count(lost)} flat${lost === 1 ? '' : 's'} will leave the roll, and their owners can no longer vote.`,
  ),
);
const DROP = computed(() => said(`去掉 ${count(lost)} 套，采用`, `Remove ${count(lost)} and use it`));
</script>

<template>
  <DialogFrame :heading="say(T.take)" @close="$emit('close')">
    <p v-if="lost > 0" class="panel bad"><strong>{{ say(LOST) }}</strong></p>
    <EffectsNote v-if="effects" :effects="effects" />
    <p v-if="published" class="panel warn">{{ say(T.published) }}</p>
    <p>{{ say(T.takeNote) }}</p>
    <div class="actions">
      <button
        type="button"
        class="button"
        :class="lost > 0 ? 'danger' : 'main'"
        :disabled="sending"
        @click="$emit('take')"
        >{{
          say(lost > 0 ? DROP : T.take)
        }}</button
      >
      <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
    </div>
  </DialogFrame>
</template>
