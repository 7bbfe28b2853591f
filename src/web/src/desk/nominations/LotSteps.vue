<script setup lang="ts">
/** The lot for the order, step by step: announced, drawn, done. */
import { computed, ref } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { buildingOf } from '../../base/candidate.ts';
import { say } from '../../base/lang.ts';
import { serviceNow } from '../../base/service.ts';
import { drawn } from '../../public/candidates/draw.ts';
import { W as PUBLIC } from '../../public/candidates/words.ts';
import { moment } from '../calendar.ts';
import { tell } from '../told.ts';
import { T } from './list-words.ts';
import LotDialog from './LotDialog.vue';
import { covers, type Listed } from './order.ts';

const { lots, all, order, decided, leads } = defineProps<{
  community: string;
  poll: string;
  lots: readonly Schema<'Lot'>[];
  all: readonly Listed[];
  /** As drawn; empty before. */
  order: readonly Listed[];
  /** Whether no nomination is under review. */
  decided: boolean;
  /** Whether the reader may announce and draw. */
  leads: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();

const last = computed(() => lots[lots.length - 1]);
const fits = computed(() => last.value !== undefined && covers(last.value, all));
const known = computed(() => last.value !== undefined && Date.parse(last.value.seed_from) <= serviceNow());
/** Drawn again on this device. */
const same = computed(() => {
  const { seed, order: told, entrants = [] } = last.value ?? {};
  return seed === undefined || told === undefined ? undefined : drawn(seed, entrants).join('\n') === told.join('\n');
});

const open = ref<'announce' | 'seed'>();
function done(): void {
  tell(open.value === 'announce' ? T.announced : T.drawn);
  open.value = undefined;
  emit('changed');
}
</script>

<template>
  <p>{{ say(T.drawHow) }}</p>
  <template v-if="!fits">
    <p v-if="last" class="panel warn">{{ say(T.more) }}</p>
    <p v-if="!decided">{{ say(T.announceWhen) }}</p>
    <button v-else-if="leads" type="button" class="button main" @click="open = 'announce'">{{
      say(T.announce)
    }}</button>
  </template>
  <section v-else-if="last" class="panel">
    <table class="list">
      <tbody>
        <tr
          ><th scope="row">{{ say(T.which) }}</th><td lang="zh-CN">{{ last.source }}</td></tr
        >
        <tr
          ><th scope="row">{{ say(T.announcedAt) }}</th><td>{{ say(moment(last.announced_at)) }}</td></tr
        >
        <tr
          ><th scope="row">{{ say(T.knownFrom) }}</th><td>{{ say(moment(last.seed_from)) }}</td></tr
        >
        <tr v-if="last.seed"
          ><th scope="row">{{ say(T.number) }}</th><td><strong>{{ last.seed }}</strong></td></tr
        >
      </tbody>
    </table>
    <p v-if="same === true" class="is-good">✓ {{ say(PUBLIC.recomputed) }}</p>
    <p v-else-if="same === false" class="panel bad" role="alert">✗ {{ say(PUBLIC.differs) }}</p>
    <template v-if="last.seed === undefined">
      <button v-if="leads && known" type="button" class="button main" @click="open = 'seed'">{{ say(T.enter) }}</button>
      <p v-else>{{ say(T.waits) }}</p>
    </template>
  </section>
  <template v-if="order.length > 0">
    <h2>{{ say(T.order) }}</h2>
    <ol class="standing"
      ><li v-for="own in order" :key="own.number" lang="zh-CN"
        >{{ own.name }} <small>{{ buildingOf(own) }}</small></li
      ></ol
    >
  </template>
  <LotDialog v-if="open" :community="community" :poll="poll" :act="open" @close="open = undefined" @done="done" />
</template>
