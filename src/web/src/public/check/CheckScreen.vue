<script setup lang="ts">
/** Whether one's ballot stands in the log: by tracker, or by receipt. The address may name the tracker. */
import { nextTick, ref, shallowRef, useId } from 'vue';
import type { Refused } from '../../base/api.ts';
import { say } from '../../base/lang.ts';
import { asRefused } from '../../base/asked.ts';
import { moment } from '../../base/figures.ts';
import { REPORT } from '../log/faults.ts';
import LossNote from '../../base/parts/LossNote.vue';
import ProblemNote from '../../base/parts/ProblemNote.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Poll } from '../poll.ts';
import { reached } from '../states.ts';
import { checkReceipt, receiptOf, type Checked } from './check.ts';
import HandInPart from './HandInPart.vue';
import { W } from './words.ts';

const { poll, more } = defineProps<{ poll: Poll; more: string }>();
const id = useId();
const [tracker, text] = [ref(more), ref('')];
const checking = ref(false);
const missing = ref(false);
const problem = shallowRef<Refused>();
const checked = shallowRef<Checked>();
const verdict = ref<HTMLElement>();
let last: () => Promise<void> = async () => undefined;

async function run(attempt: () => Promise<string | undefined>): Promise<void> {
  if (checking.value) return;
  last = () => run(attempt);
  checking.value = true;
  missing.value = false;
  problem.value = checked.value = undefined;
  try {
    const receipt = await attempt();
    if (receipt === undefined) missing.value = true;
    else checked.value = await checkReceipt(receipt, reached(poll, 'closed'));
  } catch (reason) {
    problem.value = asRefused(reason);
  } finally {
    checking.value = false;
  }
  await nextTick();
  verdict.value?.focus();
}
const byTracker = (): Promise<void> => run(() => receiptOf(tracker.value));
const byReceipt = (): Promise<void> => run(async () => text.value);
async function open(event: Event): Promise<void> {
  const input = event.target as HTMLInputElement;
  const [file] = input.files ?? [];
  input.value = '';
  if (!file || file.size > 2 ** 20) return;
  text.value = await new Response(file).text();
  await byReceipt();
}
function again(): void {
  checked.value = undefined;
  text.value = tracker.value = '';
}
if (more) void byTracker();
</script>

<template>
  <p>{{ say(W.intro) }}</p>
  <div ref="verdict" tabindex="-1" role="status">
    <p v-if="checking">{{ say(W.checking) }}</p>
    <ProblemNote v-if="problem" :problem="problem" @again="last()" />
    <LossNote v-if="missing || checked?.verdict === 'bad'" :poll="poll" />
    <div v-if="missing" class="panel bad"><p><b>✗ {{ say(W.missing) }}</b></p><p>{{ say(W.missingNext) }}</p></div>
    <div v-if="checked" class="panel" :class="{ good: checked.verdict === 'good', bad: checked.verdict === 'bad', warn: checked.verdict === 'unclear' }">
      <h2>{{ checked.verdict === 'good' ? '✓' : checked.verdict === 'bad' ? '✗' : '?' }} {{ say(checked.verdict === 'good' ? W.good : checked.verdict === 'bad' ? W.bad : W.unclear) }}</h2>
      <p v-for="(own, index) in checked.later" :key="`later-${index}`" class="panel warn"><b>! {{ say(own) }}</b></p>
      <ul class="findings">
        <li v-for="(own, index) in checked.steps" :key="index" :class="own.ok ? 'passed' : 'failed'"><span aria-hidden="true">{{ own.ok ? '✓' : '✗' }}{{ ' ' }}</span>{{ say(own.said) }}</li>
      </ul>
      <template v-if="checked.receipt">
        <p>{{ say(W.at) }} {{ say(moment(checked.receipt.leaf.time)) }}<br />{{ say(W.tracker) }} <code>{{ checked.receipt.tracker }}</code></p>
      </template>
      <HandInPart v-if="checked.verdict === 'bad' && checked.receipt && text" :receipt="text" :is-open="poll.state === 'open'" />
      <p v-if="checked.grave"><b>{{ say(REPORT) }}</b></p>
      <p v-if="checked.verdict === 'good' && !checked.looked" class="small">{{ say(W.later) }}</p>
    </div>
  </div>

  <button v-if="checked" type="button" class="button" @click="again">{{ say(W.another) }}</button>
  <template v-else>
    <form @submit.prevent="byTracker">
      <TextField v-model="tracker" :label="say(W.tracker)" :hint="say(W.trackerHint)" :most="80" />
      <button type="submit" class="button main" :disabled="checking">{{ say(W.byTracker) }}</button>
    </form>
    <form @submit.prevent="byReceipt">
      <TextField v-model="text" :label="say(W.receipt)" :hint="say(W.receiptHint)" :lines="5" :most="20000" />
      <input :id="id" class="unseen" type="file" accept=".txt,text/plain" @change="open" />
      <label :for="id" class="button">{{ say(W.open) }}</label>
      <button type="submit" class="button" :disabled="checking">{{ say(W.byReceipt) }}</button>
    </form>
    <p class="small soft">{{ say(W.local) }}</p>
  </template>
</template>
