<script setup lang="ts">
/** Lists the ballot boxes, all of which must balance before the count begins. */
import { ref } from 'vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import BoxRow from './BoxRow.vue';
import { SEALS } from './words.ts';

defineProps<{
  poll: Schema<'Poll'>;
  boxes: readonly Schema<'BallotBox'>[];
  /** Whether the opening can be recorded. */
  isReady: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();
const isAdding = ref(false);

function finishAdding(): void {
  isAdding.value = false;
  emit('changed');
}
</script>

<template>
  <section class="card">
    <h2>{{ t(SEALS.heading) }}</h2>
    <p v-if="boxes.every(({ seal }) => !seal)">{{ t(SEALS.how) }}</p>
    <p
      v-else-if="boxes.every(({ state, proposal }) => state === 'balanced' && !proposal)"
      class="panel"
      :class="isReady ? 'good' : 'warn'"
      role="status"
    >
      {{ t(isReady ? SEALS.next : SEALS.unsettled) }}
    </p>
    <BoxRow v-for="box in boxes" :key="box.box" :poll="poll" :box="box" @changed="$emit('changed')" />
    <BoxRow v-if="isAdding || boxes.length === 0" :poll="poll" @changed="finishAdding" />
    <button v-else type="button" class="quiet" @click="isAdding = true">{{ t(SEALS.further) }}</button>
  </section>
</template>
