<script setup lang="ts">
/**
 * Saves the board's checkpoint on this device, and shows a warning above the slot if any entry has been changed or
 * removed since the last visit.
 */
import { Fingerprint } from 'lucide';
import { defineAsyncComponent, ref } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { day } from '../../base/figures.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { headSeen, sawHead } from '../../public/log/seen.ts';
import { communityId, path } from '../community.ts';
import type { Outcome } from './compare.ts';

defineProps<{ showsFingerprint?: boolean }>();
const storageName = `board.${communityId}`;

const watchQuery = useQuery(async () => {
  // Read this before fetching, so that another tab cannot save a checkpoint that is newer than the response.
  const saved = headSeen(storageName);
  const head = await fetchJson(path('board/checkpoint'), { fresh: true });
  // Narrow the type, because this path also matches the route for a single entry.
  if (!('checkpoint' in head)) throw new TypeError('not a checkpoint');

  const outcome: Outcome =
    saved === undefined || saved === head.checkpoint
      ? 'included'
      : await (await import('./compare.ts')).compareVisit(saved);
  // On a mismatch, keep the older checkpoint as evidence.
  if (outcome === 'included') sawHead(storageName, head.checkpoint);
  return { head, outcome, saved: saved ?? '' };
});

const CheckpointPicture = defineAsyncComponent(() => import('./CheckpointPicture.vue'));
const showsPicture = ref(false);

function acceptCheckpoint(checkpoint: string): void {
  sawHead(storageName, checkpoint);
  void watchQuery.again();
}

const WARNINGS: Record<Exclude<Outcome, 'included'>, { verdict: Bilingual; advice: Bilingual }> = {
  fork: {
    verdict: bilingual('公告栏和您上次看到的对不上。', 'The board does not match what you saw last time.'),
    advice: bilingual(
      '以前的公告被改过或删掉了。请保存上次的防改码（能证明公告栏原样的图片），连同这一页的截图交给居委会。',
      'An earlier entry was changed or deleted. Save the earlier checkpoint, and give it to the residents’ committee with a picture of this page.',
    ),
  },
  lost: {
    verdict: bilingual(
      '服务器恢复过备份，您上次看到的公告可能少了几份。',
      'The server was restored from a backup. Entries that you saw last time may be missing.',
    ),
    advice: bilingual(
      '这次恢复是系统自己声明的，不表示有人改过公告。少了的，请业委会重新发布。',
      'The service reported the restore itself, so this does not mean that an entry was altered. Ask the committee to repost anything missing.',
    ),
  },
  unsigned: {
    verdict: bilingual(
      '小区印记（好比公告上盖的章）和您上次来的时候不一样。',
      'The community’s fingerprint has changed since your last visit.',
    ),
    advice: bilingual(
      '以前的公告和回执没法再核对了。请保存上次的防改码（能证明公告栏原样的图片），告诉居委会。',
      'Earlier notices and receipts can no longer be checked. Save the earlier checkpoint, and tell the residents’ committee.',
    ),
  },
};

const TEXTS = {
  save: bilingual('保存上次的防改码', 'Save the earlier checkpoint'),
  dismiss: bilingual('知道了，不再提醒', 'Do not warn me again'),
  fingerprint: bilingual('小区印记', 'The community’s fingerprint'),
  onlyForChecks: bilingual('核对时才用', 'for verification'),
  compare: bilingual('应当和楼道里那张二维码上印的一样。', 'It should match the poster in your stairwell.'),
  provedFrom: ({ zh, en }: Bilingual): Bilingual =>
    bilingual(
      `从 ${zh}起，公告改没改过可以核对：扫纸质公告上的二维码就行。`,
      `Changes since ${en} can be detected by scanning the QR code on a printed notice.`,
    ),
};
</script>

<template>
  <div
    v-if="watchQuery.value && watchQuery.value.outcome !== 'included'"
    class="panel"
    :class="watchQuery.value.outcome === 'lost' ? 'warn' : 'bad'"
    role="alert"
  >
    <p>
      <b>{{ t(WARNINGS[watchQuery.value.outcome].verdict) }}</b>
      {{ t(WARNINGS[watchQuery.value.outcome].advice) }}
    </p>
    <CheckpointPicture v-if="showsPicture" :note="watchQuery.value.saved" />
    <button v-else-if="watchQuery.value.outcome !== 'lost'" type="button" class="button" @click="showsPicture = true">
      {{ t(TEXTS.save) }}
    </button>
    <button type="button" class="button" @click="acceptCheckpoint(watchQuery.value.head.checkpoint)">
      {{ t(TEXTS.dismiss) }}
    </button>
  </div>
  <slot />
  <FoldPart
    v-if="showsFingerprint && watchQuery.value"
    :title="t(TEXTS.fingerprint)"
    :hint="t(TEXTS.onlyForChecks)"
    :icon="Fingerprint"
  >
    <code class="digest">{{ watchQuery.value.head.fingerprint }}</code>
    <p class="small soft">{{ t(TEXTS.compare) }}</p>
    <p class="small soft">{{ t(TEXTS.provedFrom(day(watchQuery.value.head.proved_from))) }}</p>
  </FoldPart>
</template>
