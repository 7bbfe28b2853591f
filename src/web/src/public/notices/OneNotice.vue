<script setup lang="ts">
/** A notice as it hangs, whether it is the one whose digest stands on the paper, and how it hung. */
import { bytes, json } from '../../base/api.ts';
import { say } from '../../base/lang.ts';
import { hex } from '../../crypto/bytes.ts';
import { digest as sha256 } from '../../crypto/hash.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { dayNamed, moment } from '../../base/figures.ts';
import { findPart, listLines } from '../../base/notice.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import RelayedTag from '../../base/parts/RelayedTag.vue';
import { linkTo } from '../place.ts';
import type { Poll } from '../poll.ts';
import { isReplaced, loadCurrentDigests } from './replaced.ts';
import { describeDelay, endsLater, W, WINDOWS } from './words.ts';
import CodeFold from '../parts/CodeFold.vue';
import RelayNote from '../parts/RelayNote.vue';

const { digest, poll } = defineProps<{ digest: string; poll: Poll | undefined }>();
const of = `notices/${encodeURIComponent(digest)}`;
const asked = ask(async () => {
  const [notice, exact] = await Promise.all([json<Schema<'PublicNotice'>>(of), bytes(`${of}/frozen`)]);
  return { notice, isOld: isReplaced(notice, poll && (await loadCurrentDigests(poll))), same: hex(sha256(exact)) === notice.digest };
});
/** The real last day of the period that a notice began, if that is later than its text says. */
function findLaterEnd({ kind, window, hung }: Schema<'PublicNotice'>): string | undefined {
  const own = poll?.periods.find(({ period }) => period === (kind === 'result' ? 'result_comment' : kind));
  return window && own?.began === hung.since && own?.last_day && own.last_day > window.until ? own.last_day : undefined;
}
const mentionsCode = ({ text }: { text: string }): boolean => /下方的二维码/.test(text);
</script>

<template>
  <AskedPart v-slot="{ value: { notice, isOld, same } }" :asked="asked">
    <p v-if="!same" class="panel bad"><b>✗ {{ say(W.notSame) }}</b></p>
    <p v-if="isOld && notice.kind === 'result'" class="panel warn">
      {{ say(W.superseded) }} <a :href="linkTo('result')">{{ say(W.currentResult) }}</a>
    </p>
    <p v-else-if="isOld" class="panel warn">
      {{ say(W.replaced) }} <a :href="linkTo('candidates')">{{ say(W.currentList) }}</a>
    </p>
    <p v-if="notice.corrected_by.length > 0" class="panel warn">
      {{ say(W.corrected) }} <a v-for="own in notice.corrected_by" :key="own" :href="linkTo('notices', own)">{{ say(W.correction) }}{{ ' ' }}</a>
    </p>
    <p v-if="notice.kind === 'meeting' && poll?.start_delayed && !poll.never_began" class="panel warn">{{ say(describeDelay(poll.expected_start)) }}</p>
    <p v-if="findLaterEnd(notice)" class="panel warn">{{ say(endsLater(dayNamed(findLaterEnd(notice) ?? ''))) }}</p>
    <RelayNote v-if="notice.relayed_by" :by="notice.relayed_by" />
    <article class="card paper" lang="zh-CN">
      <h2>{{ findPart(notice.parts, 'title') }}</h2>
      <component :is="line.role === 'heading' ? 'h3' : 'p'" v-for="(line, index) in listLines(notice.kind, notice.parts)" :key="index">{{ line.text }}</component>
      <p>{{ findPart(notice.parts, 'signature') }} <RelayedTag :by="notice.relayed_by" /><br />{{ findPart(notice.parts, 'date') }}</p>
    </article>
    <a class="button" :href="`/api/v1/public/${of}/print`" target="_blank" rel="noopener">{{ say(W.print) }}</a>
    <p v-if="notice.parts.some(mentionsCode)" class="small soft">{{ say(W.printedCode) }}</p>
    <p v-if="notice.corrects"><a :href="linkTo('notices', notice.corrects)">{{ say(W.corrects) }}</a></p>
    <section class="card" aria-labelledby="hung">
      <h2 id="hung">{{ say(W.hung) }}</h2>
      <p v-if="notice.window">{{ say(WINDOWS[notice.kind] ?? W.time) }} {{ say(dayNamed(notice.window.from)) }} – {{ say(dayNamed(notice.window.until)) }}</p>
      <p v-if="notice.hung.since">✓ {{ say(W.since) }} {{ say(moment(notice.hung.since)) }}</p>
      <p v-if="notice.hung.missing.length > 0">{{ say(W.missing) }}<span lang="zh-CN">{{ notice.hung.missing.join('、') }}</span></p>
      <p v-if="notice.hung.interrupted.length > 0">{{ say(W.interrupted) }}<span lang="zh-CN">{{ notice.hung.interrupted.join('、') }}</span></p>
    </section>
    <p v-if="same" class="small is-good">✓ {{ say(W.here) }}</p>
    <CodeFold :name="W.digest" :code="notice.digest" />
  </AskedPart>
</template>
