<script setup lang="ts">
/** Announces a public draw, or enters the number that decides it. Neither action can be undone. */
import { computed, ref } from 'vue';
import type { FieldProblem } from '../../base/api.ts';
import { dayNamed } from '../../base/figures.ts';
import type { Form } from '../../base/form.ts';
import TextField from '../../base/parts/TextField.vue';
import { serviceNow } from '../../base/service.ts';
import { chineseOnly, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { toLocal } from '../local-time.ts';
import FormDialog from '../parts/FormDialog.vue';
import TimeField from '../parts/TimeField.vue';
import { refuseFields } from '../validate.ts';
import { TEXTS } from './list-words.ts';
import { nextDraw } from './order.ts';

const { community, poll, act, tie } = defineProps<{
  community: string;
  poll: string;
  act: 'announce' | 'seed';
  /** Whether the draw breaks a tie. Otherwise it sets the order on the ballot. */
  tie?: boolean;
}>();

const seedKnownAt = ref(nextDraw(serviceNow()).toISOString());
const drawDay = dayNamed(toLocal(seedKnownAt.value).day);
/** This text is published, so it is in Chinese regardless of the user's language. */
const source = ref(chineseOnly(`${drawDay.zh}双色球开奖号码，格式如：03 08 11 19 25 31 + 07`));
const seed = ref('');
const repeatedSeed = ref('');
const name = computed(() => t(act === 'announce' ? TEXTS.announce : TEXTS.enter));

function validate(): readonly FieldProblem[] {
  if (act === 'announce') return source.value.trim() ? [] : [{ pointer: '/source', detail: t(TEXTS.empty) }];
  if (!seed.value.trim()) return [{ pointer: '/seed', detail: t(TEXTS.empty) }];
  return seed.value.trim() === repeatedSeed.value.trim() ? [] : [{ pointer: '/again', detail: t(TEXTS.seedDiffers) }];
}

async function submit(key: Form['key']): Promise<void> {
  refuseFields(TEXTS.fix, validate());

  const path = { community, poll };
  const route = tie
    ? '/api/v1/communities/{community}/polls/{poll}/tie-lot'
    : '/api/v1/communities/{community}/polls/{poll}/candidates/lots';
  if (act === 'announce') {
    const body = { source: source.value.trim(), seed_from: seedKnownAt.value };
    await api.POST(route, { params: { path, header: key(body) }, body });
  } else {
    const body = { seed: seed.value.trim() };
    await api.POST(`${route}/seed`, { params: { path, header: key(body) }, body });
  }
}
</script>

<template>
  <FormDialog v-slot="{ wrong }" :heading="name" :submit="submit" novalidate problem-below>
    <template v-if="act === 'announce'">
      <TextField
        v-model="source"
        :label="t(TEXTS.source)"
        :hint="t(TEXTS.sourceHint)"
        :lines="2"
        :wrong="wrong['source']"
      />
      <TimeField v-model="seedKnownAt" :label="t(TEXTS.from)" :wrong="wrong['seed_from']" />
      <p>{{ t(TEXTS.announcePublic) }}</p>
      <p class="panel warn">{{ t(tie ? TEXTS.tieFixed : TEXTS.announceFixed) }}</p>
    </template>
    <template v-else>
      <p class="panel warn">{{ t(TEXTS.seedFixed) }}</p>
      <TextField v-model="seed" :label="t(TEXTS.seed)" :wrong="wrong['seed']" />
      <TextField v-model="repeatedSeed" :label="t(TEXTS.seedAgain)" :wrong="wrong['again']" />
    </template>
  </FormDialog>
</template>
