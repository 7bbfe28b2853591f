<script setup lang="ts">
/** The gaps of a template as fields, beside the text that they make. */
import { computed, ref } from 'vue';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import AmountField from '../items/AmountField.vue';
import { majorityOf } from '../items/subjects.ts';
import './next-vote.css';
import { fillIn, listGaps, type Template } from './templates.ts';
import { T } from './words.ts';

const { template } = defineProps<{ template: Template }>();
const values = defineModel<Record<string, string>>({ required: true });
const amount = defineModel<number | null>('amount', { required: true });
const emit = defineEmits<{ done: []; back: [] }>();
const filled = computed(() => fillIn(template.wording, values.value));

const wasSent = ref(false);
/** An amount leaves no gap in the text that would keep it from being published. */
const lacksAmount = computed(() => template.needs === 'amount' && amount.value === null);
function submit(): void {
  wasSent.value = true;
  if (lacksAmount.value) window.scrollTo(0, 0);
  else emit('done');
}
</script>

<template>
  <form @submit.prevent="submit">
    <section class="card">
      <h2>{{ say(template.name) }}</h2>
      <ul class="lines" :aria-label="say(T.law)">
        <li v-if="template.needs !== 'offers'">{{ say(majorityOf(template.subject)) }}</li>
        <li v-for="hint in template.hints" :key="hint.en">{{ say(hint) }}</li>
      </ul>
    </section>
    <div class="grid halves">
      <section class="card">
        <h2>{{ say(T.gaps) }}</h2>
        <AmountField v-if="template.needs === 'amount'" v-model="amount" :label="say(T.amount)" :wrong="wasSent && lacksAmount ? say(T.amountMissing) : ''" />
        <p class="soft">{{ say(T.gapsNote) }}</p>
        <TextField
          v-for="{ name, example, lines } in listGaps(template.wording)"
          :key="name.zh"
          :model-value="values[name.zh] ?? ''"
          :label="say(name)"
          :hint="say(example)"
          :lines="lines ?? 1"
          :most="lines ? 20000 : 100"
          optional
          @update:model-value="values[name.zh] = $event"
        />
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
