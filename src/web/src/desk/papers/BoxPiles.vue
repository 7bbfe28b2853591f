<script setup lang="ts">
/** Tells the tellers how to sort a box's envelopes after a correction has admitted or excluded it. */
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { SEALS } from './words.ts';

defineProps<{ box: Schema<'BallotBox'> }>();
</script>

<template>
  <p v-if="box.piles?.counted" class="panel warn" role="status">
    {{ t(box.seal?.late ? SEALS.stillCounted(box.piles.counted) : SEALS.admitted(box.piles.counted)) }}
    <template v-if="box.piles.uncounted.length > 0">
      {{ t(SEALS.uncounted) }}<b>{{ box.piles.uncounted.join('、') }}</b>
    </template>
  </p>
</template>
