<script setup lang="ts">
/** Shows a field for each placeholder in a template, next to a preview of the resulting text. */
import { computed, ref } from 'vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import AmountField from '../items/AmountField.vue';
import { majorityOf } from '../items/subjects.ts';
import { findToday } from '../local-time.ts';
import './next-vote.css';
import { fillIn, isPast, listGaps, type Template } from './templates.ts';
import { TEXTS } from './words.ts';

const { template } = defineProps<{ template: Template }>();
const values = defineModel<Record<string, string>>({ required: true });
const amount = defineModel<number | null>('amount', { required: true });
const emit = defineEmits<{ done: []; back: [] }>();
const filled = computed(() => fillIn(template.wording, values.value));

const today = findToday();

const wasSubmitted = ref(false);
/** The amount is required here, because it has no placeholder that would block publication later. */
const isAmountMissing = computed(() => template.needs === 'amount' && amount.value === null);
function submit(): void {
  wasSubmitted.value = true;
  if (isAmountMissing.value) window.scrollTo(0, 0);
  else emit('done');
}
</script>

<template>
  <form @submit.prevent="submit">
    <div class="grid halves template-form">
      <section class="card">
        <h2>{{ t(template.name) }}</h2>
        <ul class="lines small" :aria-label="t(TEXTS.law)">
          <li v-if="template.needs !== 'offers'">{{ t(majorityOf(template.subject)) }}</li>
          <li v-for="hint in template.hints" :key="hint.en">{{ t(hint) }}</li>
        </ul>
        <AmountField
          v-if="template.needs === 'amount'"
          v-model="amount"
          :label="t(TEXTS.amount)"
          :wrong="wasSubmitted && isAmountMissing ? t(TEXTS.amountMissing) : ''"
        />
        <p class="soft">{{ t(TEXTS.gapsNote) }}</p>
        <template v-for="{ name, example, lines, isStart } in listGaps(template.wording)" :key="name.zh">
          <TextField
            :model-value="values[name.zh] ?? ''"
            :label="t(name)"
            :hint="t(example)"
            :lines="lines ?? 1"
            :most="lines ? 20000 : 100"
            optional
            @update:model-value="values[name.zh] = $event"
          />
          <p v-if="isStart && isPast(values[name.zh] ?? '', today)" class="panel warn" role="status">
            {{ t(TEXTS.pastDay) }}
          </p>
        </template>
        <p v-if="template.needs === 'offers'">{{ t(TEXTS.offersNext) }}</p>
      </section>
      <section class="card">
        <h2>{{ t(TEXTS.preview) }}</h2>
        <div class="wording" lang="zh-CN">
          <h3>{{ filled.title }}</h3>
          <p>{{ filled.text }}</p>
        </div>
        <p class="soft">{{ t(TEXTS.noAdvice) }}</p>
      </section>
    </div>
    <div class="actions kept">
      <button type="submit" class="button main">{{ t(TEXTS.onward) }}</button>
      <button type="button" class="button" @click="$emit('back')">{{ t(TEXTS.back) }}</button>
    </div>
  </form>
</template>
