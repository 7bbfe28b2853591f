<script setup lang="ts">
/** Shows the count only once the user has a valid partner. It asks who that is only if the answer matters. */
import { computed, ref } from 'vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { TEXTS } from './counter-words.ts';

const { partners, hasEntered } = defineProps<{
  poll: Schema<'Poll'>;
  partners: readonly Schema<'PaperPartner'>[];
  /** Whether the user has already submitted totals in this round. */
  hasEntered: boolean;
}>();

const allowed = computed(() => partners.filter(({ obstacle }) => !obstacle).map(({ name }) => name));
const barred = computed(() => partners.flatMap(({ name, obstacle }) => (obstacle ? [{ name, obstacle }] : [])));
const isLinked = computed(() => barred.value.some(({ obstacle }) => obstacle.code !== 'new_counter_needed'));

const chosen = ref('');
const hasChosen = computed(() => allowed.value.includes(chosen.value));
const isReady = computed(
  () => barred.value.length === 0 || hasChosen.value || (hasEntered && allowed.value.length > 0),
);
</script>

<template>
  <template v-if="isReady">
    <p v-if="hasChosen && barred.length > 0 && !hasEntered">
      {{ t(TEXTS.countingWith) }}<b lang="zh-CN">{{ chosen }}</b>
      <button type="button" class="quiet" @click="chosen = ''">{{ t(TEXTS.otherPartner) }}</button>
    </p>
    <slot />
  </template>
  <section v-else class="card">
    <template v-if="allowed.length > 0">
      <header>
        <h2>{{ t(TEXTS.partner) }}</h2>
        <p>{{ t(TEXTS.partnerHint) }}</p>
      </header>
      <p class="actions" lang="zh-CN">
        <button v-for="(name, index) in allowed" :key="index" type="button" class="button" @click="chosen = name">
          {{ name }}
        </button>
      </p>
    </template>
    <div v-for="({ name, obstacle }, index) in barred" :key="index" class="panel">
      <p>
        {{ t(TEXTS.cannotPair) }}<b lang="zh-CN">{{ name }}</b>
      </p>
      <p>{{ t(obstacle) }}</p>
    </div>
    <p v-if="isLinked">
      {{ t(TEXTS.confirmFirst) }}
      <RouterLink :to="linkTo('confirmations', poll.community, poll.id)">{{ t(TEXTS.toConfirmations) }}</RouterLink>
    </p>
  </section>
</template>
