<script setup lang="ts">
/** Asks for confirmation before applying an import, and warns about removed flats and republishing. */
import { computed } from 'vue';
import { count } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import EffectsNote from '../parts/EffectsNote.vue';
import { DESK_TEXTS } from '../words.ts';
import WarningsPart from './WarningsPart.vue';
import { TEXTS } from './words.ts';

const { lost, published } = defineProps<{
  /** The number of flats that will be removed from the roll. */
  lost: number;
  /** The flats whose corrections the file will undo. */
  overwritten: readonly Schema<'ImportWarning'>[];
  /** Whether the roll being replaced is on public display. */
  published: boolean;
  effects: Schema<'RollEffects'> | undefined;
  warnings: readonly Schema<'ImportNote'>[];
  sending: boolean;
}>();
defineEmits<{ close: []; take: [] }>();
const removalWarning = computed(() =>
  bilingual(
    `${count(lost)} 套房会从名册去掉，它们的业主不能再投票。`,
    `${count(lost)} flat${lost === 1 ? '' : 's'} will be removed from the roll, and the owners will no longer be able to vote.`,
  ),
);
const removeLabel = computed(() =>
  bilingual(`去掉 ${count(lost)} 套，采用`, `Remove ${count(lost)} and use this roll`),
);
</script>

<template>
  <DialogFrame :heading="t(TEXTS.useRoll)" @close="$emit('close')">
    <p v-if="lost > 0" class="panel bad"><strong>{{ t(removalWarning) }}</strong></p>
    <div v-if="overwritten.length > 0" class="panel warn">
      <p><strong>{{ t(TEXTS.overwrites) }}</strong></p>
      <ul>
        <li v-for="warning in overwritten" :key="warning.zh">{{ t(warning) }}</li>
      </ul>
    </div>
    <WarningsPart :warnings="warnings" />
    <EffectsNote v-if="effects" :effects="effects" />
    <p v-if="published" class="panel warn">{{ t(TEXTS.published) }}</p>
    <p>{{ t(TEXTS.useRollNote) }}</p>
    <div class="actions">
      <button
        type="button"
        class="button"
        :class="lost > 0 ? 'danger' : 'main'"
        :disabled="sending"
        @click="$emit('take')"
      >
        {{ t(lost > 0 ? removeLabel : TEXTS.useRoll) }}
      </button>
      <button type="button" class="button" @click="$emit('close')">{{ t(DESK_TEXTS.cancel) }}</button>
    </div>
  </DialogFrame>
</template>
