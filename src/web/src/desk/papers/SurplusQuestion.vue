<script setup lang="ts">
/** Asks where envelopes came from that were scanned after their box had reached its number. */
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import type { PollPath } from '../parts/place.ts';
import { SURPLUS, UNDERCOUNT_REASON } from './scan-words.ts';
import type { Surplus } from './scans.ts';
import { SEALS } from './words.ts';

const { path, scans } = defineProps<{
  path: PollPath;
  boxes: readonly Schema<'BallotBox'>[];
  scans: readonly Surplus[];
}>();
const emit = defineEmits<{ moved: [box: string]; raised: [box: string] }>();

const [proposeRaise, { sending, problem }] = useAction(async (box: string, seal: Schema<'BoxStatement'>) => {
  const { sealed_at, late, no_late_ballots = false } = seal;
  const envelopes = seal.envelopes + scans.length;

  await api.POST('/api/v1/communities/{community}/polls/{poll}/papers/boxes/seals', {
    params: { path },
    body: { box, sealed_at, envelopes, late, no_late_ballots, reason: UNDERCOUNT_REASON },
  });
  emit('raised', box);
});
</script>

<template>
  <div class="panel warn" role="group" :aria-label="t(SURPLUS.question)">
    <p>
      <span v-for="{ serial, flat } in scans" :key="serial">{{ flat ? t(flat) : serial }} · </span>
      <b>{{ t(SURPLUS.question) }}</b>
    </p>
    <p class="actions">
      <template v-for="{ box, state, seal } in boxes" :key="box">
        <button v-if="state === 'scanning'" type="button" class="button" @click="$emit('moved', box)">
          {{ box }}{{ seal?.late ? t(SEALS.lateMark) : '' }}
        </button>
        <button v-else-if="seal" type="button" class="button" :disabled="sending" @click="proposeRaise(box, seal)">
          {{ t(SURPLUS.undercounted(box)) }}
        </button>
      </template>
    </p>
    <FormProblem :problem="problem" />
  </div>
</template>
