<script setup lang="ts">
/** Two voters who share some right holders, and why they are two votes. */
import { computed, ref, shallowRef } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import { W } from '../words.ts';
import { addressOf, linkToFlat } from './flats.ts';
import type { Names } from './staff.ts';
import { flatsOf } from './voters.ts';
import { T, USUAL_REASONS, weight } from './words.ts';

const { community, version, overlap, names, decides } = defineProps<{
  community: string;
  version: string;
  overlap: Schema<'Overlap'>;
  names: Names | undefined;
  /** Whether the reader may write the reason down. */
  decides: boolean;
}>();
const decision = shallowRef(overlap.decision ?? undefined);
const writing = ref(decides && !overlap.decision);
const reason = ref('');
const { sending, problem, wrong, key, send } = useForm();
const by = computed(() => names?.get(decision.value?.by ?? '') ?? '');

const record = (): Promise<void> =>
  send(async () => {
    const body = { reason: reason.value };
    const params = { path: { community, version, pair: overlap.pair }, header: key(body) };
    const kept = await read(
      api.POST('/api/v1/communities/{community}/roll/versions/{version}/overlaps/{pair}', { params, body }),
    );
    decision.value = kept.decision ?? undefined;
    writing.value = false;
  });
</script>

<template>
  <article class="card overlap">
    <ul class="lines">
      <li v-for="voter in overlap.voters" :key="voter.number">
        <strong lang="zh-CN">{{ voter.name }}</strong> · {{ say(weight(flatsOf(voter))) }}
        <ul class="flats">
          <li v-for="unit in voter.units" :key="addressOf(unit)"
            ><RouterLink :to="linkToFlat(community, unit)">{{ say(room(unit)) }}</RouterLink></li
          >
        </ul>
      </li>
    </ul>
    <p>{{ say(T.inBoth) }} <strong lang="zh-CN">{{ overlap.shared.join('、') }}</strong></p>
    <p v-if="decision">
      ✓ <span lang="zh-CN">{{ decision.reason }}</span>{{ ' '
      }}<small lang="zh-CN">{{ by }} {{ say(moment(decision.at)) }}</small>{{ ' '
      }}<button v-if="decides && !writing" type="button" class="small-button" @click="writing = true">{{
        say(T.again)
      }}</button>
    </p>
    <form v-if="writing" @submit.prevent="record">
      <FormProblem :problem="problem" />
      <TextField v-model="reason" :label="say(T.whyTwo)" :most="500" :wrong="wrong['reason']" />
      <p class="usual">
        <button
          v-for="usual in USUAL_REASONS"
          :key="usual.zh"
          type="button"
          class="small-button"
          @click="reason = say(usual)"
          >{{
            say(usual)
          }}</button
        >
      </p>
      <button type="submit" class="button main" :disabled="sending">{{ say(T.keepTwo) }}</button>
      <button v-if="decision" type="button" class="button" @click="writing = false">{{ say(W.cancel) }}</button>
    </form>
  </article>
</template>
