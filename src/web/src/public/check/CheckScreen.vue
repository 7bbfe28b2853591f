<script setup lang="ts">
/** Whether one's ballot stands in the log: by tracker, short or whole, or by receipt. The address may carry either. */
import { FileText, ScanLine, Smartphone } from 'lucide';
import { readSavedText } from '../../audit/saved.ts';
import { findLinkedNote, toLinkParameter } from '../../audit/note-link.ts';
import { readSavedBallot } from '../../audit/saved-ballot.ts';
import { nextTick, ref, shallowRef, useId } from 'vue';
import type { Refused } from '../../base/api.ts';
import { takeFiles } from '../../base/chosen-files.ts';
import CodeField from '../../base/CodeField.vue';
import { say } from '../../base/lang.ts';
import { asRefused } from '../../base/asked.ts';
import LossNote from '../../base/parts/LossNote.vue';
import ProblemNote from '../../base/parts/ProblemNote.vue';
import TextField from '../../base/parts/TextField.vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { parseShortCode, shortCode } from '../../base/short-code.ts';
import type { Poll } from '../poll.ts';
import { reached } from '../states.ts';
import { checkReceipt, checkSavedReceipt, parseTracker, receiptOf, trackersOf, type Checked } from './check.ts';
import CheckedPart from './CheckedPart.vue';
import { ownTracker } from './own.ts';
import PaperCheck from './PaperCheck.vue';
import { W } from './words.ts';

const { poll, more } = defineProps<{ poll: Poll; more: string }>();
const [id, formId] = [useId(), useId()];
const hasLinkedReceipt = more.startsWith('?note=');
const [tracker, text] = [ref(hasLinkedReceipt ? '' : more), ref('')];
const isUnreadable = ref(false);
/** The receipt that was checked, whether the reader or the service supplied it. */
const note = ref('');
/** Offered, not looked up unasked: the phone may have changed hands. */
const own = ownTracker(poll.id);
const checking = ref(false);
const missing = ref(false);
const isMistyped = ref(false);
/** The trackers that begin with the short code, if there is more than one. */
const several = shallowRef<readonly string[]>([]);
/** The receipt that the reader gave, who may hand it in. */
const given = ref('');
const problem = shallowRef<Refused>();
const checked = shallowRef<Checked>();
const verdict = ref<HTMLElement>();
let last: () => Promise<void> = async () => undefined;

async function run(attempt: () => Promise<void>): Promise<void> {
  if (checking.value) return;
  last = () => run(attempt);
  checking.value = true;
  missing.value = isMistyped.value = isUnreadable.value = false;
  problem.value = checked.value = undefined;
  several.value = [];
  given.value = '';
  try {
    await attempt();
  } catch (reason) {
    problem.value = asRefused(reason);
  } finally {
    checking.value = false;
  }
  await nextTick();
  if (isMistyped.value) return document.querySelector<HTMLElement>('[aria-invalid]')?.focus();
  window.scrollTo(0, 0);
  // The focus announces the verdict. A live region would have all of it read a second time.
  (verdict.value?.querySelector<HTMLElement>('h2[tabindex]') ?? verdict.value)?.focus();
}

async function checkWhole(whole: string): Promise<void> {
  const receipt = await receiptOf(whole);
  note.value = receipt ?? '';
  if (receipt === undefined) missing.value = true;
  else checked.value = await checkReceipt(receipt, reached(poll, 'closed'), (found) => found === whole);
}

async function checkShort(code: string): Promise<void> {
  const [first, ...others] = (await trackersOf(code)).filter((whole) => shortCode(whole) === code);
  if (first === undefined) missing.value = true;
  else if (others.length > 0) several.value = [first, ...others];
  else await checkWhole(first);
}

const byTracker = (): Promise<void> =>
  run(async () => {
    const [code, whole] = [parseShortCode(tracker.value), parseTracker(tracker.value)];
    if (code) await checkShort(code);
    else if (whole) await checkWhole(whole);
    else if (own && tracker.value.trim() === '') await checkWhole(own);
    else isMistyped.value = true;
  });

async function checkGiven(receipt: string): Promise<void> {
  checked.value = await checkSavedReceipt(receipt, reached(poll, 'closed'));
  given.value = note.value = receipt;
}

/** Checks the link from a picture's QR code. */
async function checkCode(link: string): Promise<void> {
  const ballot = readSavedBallot(link);
  if (!ballot) isUnreadable.value = true;
  else if (ballot.receipt === undefined) await checkWhole(ballot.tracker);
  else await checkGiven(ballot.receipt);
}

async function checkPicture(file: File): Promise<void> {
  const { readPictureCode } = await import('../../verify/evidence/picture.ts');
  await checkCode((await readPictureCode(file)) ?? '');
}

const byReceipt = (): Promise<void> => run(() => checkGiven(findLinkedNote(text.value) ?? text.value));
async function open(event: Event): Promise<void> {
  const [file] = takeFiles(event);
  if (file?.type.startsWith('image/')) return run(() => checkPicture(file));
  if (!file || file.size > 2 ** 20) return;
  text.value = readSavedText(new Uint8Array(await new Response(file).arrayBuffer()));
  await byReceipt();
}
function again(): void {
  checked.value = undefined;
  text.value = tracker.value = '';
}
if (hasLinkedReceipt) void run(() => checkCode(`#${more}`));
else if (more) void byTracker();
</script>

<template>
  <div ref="verdict" tabindex="-1">
    <p v-if="checking" role="status">{{ say(W.checking) }}</p>
    <ProblemNote v-if="problem" :problem="problem" @again="last()" />
    <LossNote v-if="missing || checked?.verdict === 'bad'" :poll="poll" />
    <div v-if="missing" class="panel warn"><p><b>{{ say(W.missing) }}</b></p><p class="small">{{ say(W.missingNext) }}</p></div>
    <p v-if="isUnreadable" class="panel warn">{{ say(W.unreadable) }}</p>
    <div v-if="several.length > 0" class="card">
      <p>{{ say(W.several) }}</p>
      <button v-for="whole in several" :key="whole" type="button" class="go" @click="run(() => checkWhole(whole))"><code>{{ whole }}</code></button>
    </div>
    <CheckedPart v-if="checked" :checked="checked" :given="given" :is-open="poll.state === 'open'" />
    <a v-if="checked?.receipt && reached(poll, 'closed') && poll.record_access !== 'erased'" class="button" :href="`/verify#${toLinkParameter(note)}`">{{ say(W.report) }}</a>
  </div>

  <div v-if="checked" class="foot"><button type="button" class="button" @click="again">{{ say(W.another) }}</button></div>
  <PaperCheck v-else-if="poll.paper_only" :poll="poll" />
  <template v-else>
    <div v-if="own" class="card">
      <div class="row lead"><span class="tile good"><AppIcon :icon="Smartphone" /></span><b class="grow">{{ say(W.own) }}<br /><code>{{ shortCode(own) }}</code></b></div>
      <button type="button" class="button" :disabled="checking" @click="run(() => checkWhole(own))">{{ say(W.checkOwn) }}</button>
    </div>
    <div class="card">
      <div class="row lead"><span class="tile good"><AppIcon :icon="ScanLine" /></span><b class="grow">{{ say(W.scan) }}</b></div>
      <p class="small">{{ say(W.scanHow) }}</p>
    </div>
    <form :id="formId" novalidate @submit.prevent="byTracker">
      <CodeField v-model="tracker" :label="say(W.type)" :hint="say(W.trackerHint)" :most="200" :wrong="isMistyped ? say(W.notACode) : ''" />
    </form>
    <FoldPart :title="say(W.withReceipt)" :icon="FileText">
      <form @submit.prevent="byReceipt">
        <input :id="id" class="unseen" type="file" accept="image/*,.txt,text/plain" @change="open" />
        <label :for="id" class="button">{{ say(W.open) }}</label>
        <TextField v-model="text" :label="say(W.receipt)" :hint="say(W.receiptHint)" :lines="5" :most="20000" />
        <button type="submit" class="button" :disabled="checking">{{ say(W.byReceipt) }}</button>
        <p class="small soft">{{ say(W.local) }}</p>
      </form>
    </FoldPart>
    <p class="small soft">{{ say(W.noChoices) }}</p>
    <div class="foot"><button type="submit" :form="formId" class="button main" :disabled="checking">{{ say(W.byTracker) }}</button></div>
  </template>
</template>
