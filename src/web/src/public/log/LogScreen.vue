<script setup lang="ts">
/** The log: its signed head, checked on this device; and what stands in it. */
import { GitCompare, Hash } from 'lucide';
import { computed, reactive, ref, shallowRef } from 'vue';
import type { Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { base64 } from '../../crypto/bytes.ts';
import { ask } from '../../base/asked.ts';
import { count } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { saveBytes } from '../../base/save.ts';
import MoreRows from '../../base/parts/MoreRows.vue';
import TextField from '../../base/parts/TextField.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { pollId } from '../place.ts';
import type { Poll } from '../poll.ts';
import { anchor } from './anchor.ts';
import EntryRow from './EntryRow.vue';
import { REPORT, wordsOf } from './faults.ts';
import { allEntries, demandGrown, demandWhole, entriesPage, newestHead, openHead, type Head } from './head.ts';
import { headSeen, sawHead } from './seen.ts';
import { W } from './words.ts';
import CodeFold from '../parts/CodeFold.vue';
import FindingList from '../parts/FindingList.vue';

defineProps<{ poll: Poll }>();
/** What was found out, in order; a failure ends the list. */
const found = reactive<{ ok: boolean; said: Said }[]>([]);
const progress = ref(0);
const checking = ref(false);
const older = ref('');
const listed = ref(false);
/** Why the head is false. */
const fault = shallowRef<Said>();
const asked = ask(async () => ({ head: await headOrFault(), phi: (await anchor()).phi }));

/** A head that is false must be told as such, not as a service that does not answer. */
async function headOrFault(): Promise<Head | undefined> {
  try {
    fault.value = undefined;
    return await newestHead();
  } catch (reason) {
    const { said, refused } = wordsOf(reason);
    if (refused) throw reason;
    fault.value = said;
    return undefined;
  }
}

async function step(words: Said, attempt: () => Promise<void> | void): Promise<boolean> {
  try {
    await attempt();
    found.push({ ok: true, said: words });
    return true;
  } catch (reason) {
    found.push({ ok: false, said: wordsOf(reason).said });
    return false;
  }
}

async function check(head: Head): Promise<void> {
  if (checking.value) return;
  checking.value = true;
  found.length = 0;
  progress.value = 0;
  const { checkpoint } = head;
  found.push({ ok: true, said: W.isSigned });
  const rows = await allEntries(checkpoint.size, (read) => (progress.value = Math.floor((100 * read) / checkpoint.size))).catch((reason: unknown) => {
    found.push({ ok: false, said: wordsOf(reason).said });
    return undefined;
  });
  if (rows && (await step(W.isWhole, () => demandWhole(rows, checkpoint)))) {
    const before = headSeen(pollId);
    if (before === undefined) found.push({ ok: true, said: W.firstTime });
    else if (!(await step(before === head.note ? W.isSame : W.isGrown, async () => demandGrown((await openHead(before)).checkpoint, checkpoint)))) return finish();
    sawHead(pollId, head.note);
  }
  finish();
}
function finish(): void {
  checking.value = false;
}

const compare = (head: Head): Promise<boolean> => {
  found.length = 0;
  // A pasted text often loses its last line feed.
  return step(W.given, async () => demandGrown((await openHead(`${older.value.trim()}\n`)).checkpoint, head.checkpoint));
};
const failed = computed(() => found.some(({ ok }) => !ok));
const save = (name: string, text: string): void => saveBytes(new Blob([text], { type: 'text/plain;charset=utf-8' }), name);
</script>

<template>
  <p class="small">{{ say(W.intro) }}</p>
  <div v-if="fault" class="panel bad" role="alert"><p>✗ {{ say(W.wrong) }}{{ say(fault) }}</p><p>{{ say(REPORT) }}</p></div>
  <AskedPart v-slot="{ value: { head, phi } }" :asked="asked">
    <template v-if="head">
      <section class="card" aria-labelledby="head">
        <h2 id="head">{{ say(W.entries) }} <b>{{ count(head.checkpoint.size) }}</b> {{ say(W.unit) }}</h2>
        <p class="small">✓ {{ say(W.signed) }}<template v-if="head.cosigned.length > 0"><br />✓ {{ say(W.cosigned) }}：{{ head.cosigned.map(({ key }) => key.name).join('、') }}</template></p>
        <button type="button" class="button main" :disabled="checking" @click="check(head)">
          {{ say(checking ? W.checking : W.check) }}<template v-if="checking">{{ ' ' }}{{ progress }}%</template>
        </button>
        <div role="status"><FindingList v-if="found.length > 0" :findings="found" :failed-prefix="say(W.wrong)" /></div>
        <p v-if="failed">{{ say(REPORT) }}</p>
      </section>
      <FoldPart :title="say(W.root)" :icon="Hash">
        <p class="small soft">{{ say(W.rootHint) }}</p>
        <code class="digest">{{ base64(head.checkpoint.root) }}</code>
      </FoldPart>
      <FoldPart :title="say(W.older)" :icon="GitCompare">
        <form @submit.prevent="compare(head)">
          <TextField v-model="older" :label="say(W.olderText)" :hint="say(W.olderHint)" :lines="6" :most="20000" />
          <button type="submit" class="button">{{ say(W.compare) }}</button>
        </form>
        <p>{{ say(W.note) }}</p>
        <pre>{{ head.note }}</pre>
        <button type="button" class="button" @click="save(`checkpoint-${head.checkpoint.size}.txt`, head.note)">{{ say(W.keep) }}</button>
      </FoldPart>
    </template>
    <CodeFold :name="W.phi" :code="phi" :hint="W.phiHint" />
  </AskedPart>

  <section class="card" aria-labelledby="list">
    <h2 id="list">{{ say(W.content) }}</h2>
    <p v-if="poll.state === 'open'" class="small">{{ say(W.hashes) }}</p>
    <p v-else-if="poll.record_access !== 'public'" class="small">{{ say(W.hashesAgain) }}</p>
    <button v-if="!listed" type="button" class="button" @click="listed = true">{{ say(W.list) }}</button>
    <MoreRows v-else v-slot="{ rows }" :page="(cursor) => entriesPage(cursor)">
      <ol class="entries"><EntryRow v-for="row in rows" :key="row.index" :row="row" /></ol>
    </MoreRows>
  </section>
</template>
