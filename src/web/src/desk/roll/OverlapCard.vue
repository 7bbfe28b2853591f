<script setup lang="ts">
/** Shows two voters who share some owners, and records why they count separately. */
import { computed, ref, shallowRef } from 'vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import { useCommunity } from '../parts/place.ts';
import { DESK_TEXTS } from '../words.ts';
import { loadWork } from '../work.ts';
import FlatLink from './FlatLink.vue';
import { addressOf } from './flats.ts';
import type { Names } from './staff.ts';
import { flatsOf } from './voters.ts';
import { TEXTS, USUAL_REASONS, weight } from './words.ts';

const { version, overlap, names } = defineProps<{
  version: string;
  overlap: Schema<'Overlap'>;
  names: Names | undefined;
}>();

const { community, isEditor: mayDecide } = useCommunity();

const decision = shallowRef(overlap.decision ?? undefined);
const isEditing = ref(mayDecide.value && !overlap.decision);
const reason = ref('');
const decidedBy = computed(() => names?.get(decision.value?.by ?? '') ?? '');

const [record, { sending, problem, wrong, key }] = useAction(async () => {
  const body = { reason: reason.value };
  const params = { path: { community, version, pair: overlap.pair }, header: key(body) };
  const saved = await api.POST('/api/v1/communities/{community}/roll/versions/{version}/overlaps/{pair}', {
    params,
    body,
  });

  decision.value = saved.decision ?? undefined;
  isEditing.value = false;
  await loadWork();
});
</script>

<template>
  <article class="card overlap">
    <ul class="lines">
      <li v-for="voter in overlap.voters" :key="voter.number">
        <strong lang="zh-CN">{{ voter.name }}</strong> · {{ t(weight(flatsOf(voter))) }}
        <ul class="flats">
          <li v-for="unit in voter.units" :key="addressOf(unit)">
            <FlatLink :flat="unit" />
          </li>
        </ul>
      </li>
    </ul>
    <p>{{ t(TEXTS.inBoth) }} <strong lang="zh-CN">{{ overlap.shared.join('、') }}</strong></p>
    <p v-if="decision">
      ✓ <span lang="zh-CN">{{ decision.reason }}</span>
      {{ ' ' }}
      <small lang="zh-CN">{{ decidedBy }} {{ t(moment(decision.at)) }}</small>
      {{ ' ' }}
      <button v-if="mayDecide && !isEditing" type="button" class="small-button" @click="isEditing = true">
        {{ t(TEXTS.again) }}
      </button>
    </p>
    <form v-if="isEditing" @submit.prevent="record">
      <FormProblem :problem="problem" />
      <TextField v-model="reason" :label="t(TEXTS.whyTwo)" :most="500" :wrong="wrong['reason']" />
      <p class="usual">
        <button
          v-for="suggestion in USUAL_REASONS"
          :key="suggestion.zh"
          type="button"
          class="small-button"
          @click="reason = t(suggestion)"
        >
          {{ t(suggestion) }}
        </button>
      </p>
      <button type="submit" class="button main" :disabled="sending">{{ t(TEXTS.keepTwo) }}</button>
      <button v-if="decision" type="button" class="button" @click="isEditing = false">
        {{ t(DESK_TEXTS.cancel) }}
      </button>
    </form>
  </article>
</template>
