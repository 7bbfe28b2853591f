<script setup lang="ts">
/** Shows a field for each placeholder in a template, next to a preview of the resulting text. */
import { computed, ref } from 'vue';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import { serviceNow } from '../../base/service.ts';
import AmountField from '../items/AmountField.vue';
import { majorityOf } from '../items/subjects.ts';
import { toLocal } from '../local-time.ts';
import './next-vote.css';
import { fillIn, isPast, listGaps, type Template } from './templates.ts';
import { T } from './words.ts';

const { template } = defineProps<{ template: Template }>();
const values = defineModel<Record<string, string>>({ required: true });
const amount = defineModel<number | null>('amount', { required: true });
const emit = defineEmits<{ done: []; back: [] }>();
const filled = computed(() => fillIn(template.wording, values.value));

const today = toLocal(new Date(serviceNow()).toISOString()).day;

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
        <h2>{{ say(template.name) }}</h2>
        <ul class="lines small" :aria-label="say(T.law)">
          <li v-if="template.needs !== 'offers'">{{ say(majorityOf(template.subject)) }}</li>
          <li v-for="hint in template.hints" :key="hint.en">{{ say(hint) }}</li>
        </ul>
        <AmountField
          v-if="template.needs === 'amount'"
          v-model="amount"
          :label="say(T.amount)"
          :wrong="wasSubmitted && isAmountMissing ? say(T.amountMissing) : ''"
        />
        <p class="soft">{{ say(T.gapsNote) }}</p>
        <template v-for="{ name, example, lines, isStart } in listGaps(template.wording)" :key="name.zh">
          <TextField
            :model-value="values[name.zh] ?? ''"
            :label="say(name)"
            :hint="say(example)"
            :lines="lines ?? 1"
            :most="lines ? 20000 : 100"
            optional
            @update:model-value="values[name.zh] = $event"
          />
          <p v-if="isStart && isPast(values[name.zh] ?? '', today)" class="panel warn" role="status">{{
            say(T.pastDay)
          }}</p>
        </template>
        <p v-if="template.needs === 'offers'">{{ say(T.offersNext) }}</p>
      </section>
      <section class="card">
        <h2>{{ say(T.preview) }}</h2>
        <div class="wording" lang="zh-CN">
          <h3>{{ filled.title }}</h3>
          <p>{{ filled.text }}</p>
        </div>
        <p class="soft">{{ say(T.noAdvice) }}</p>
      </section>
    </div>
    <div class="actions kept">
      <button type="submit" class="button main">{{ say(T.onward) }}</button>
      <button type="button" class="button" @click="$emit('back')">{{ say(T.back) }}</button>
    </div>
  </form>
</template>
