<script setup lang="ts">
/** Lists the digests of a poll's attachments and checks a user's file against them, without uploading it. */
import { Hash } from 'lucide';
import { ref, useId } from 'vue';
import type { Annex } from '../../base/annex.ts';
import { takeFiles } from '../../base/chosen-files.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { hex } from '../../crypto/bytes.ts';
import { digest } from '../../crypto/hash.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';

const { annexes } = defineProps<{ annexes: readonly Annex[] }>();
const TEXTS = {
  title: bilingual('查别人传来的文件是不是原件', 'Check a file that somebody sent you'),
  how: bilingual(
    '下面的文件校验码，前 32 位应当和会议公告的附件目录上印的相同。手里有一份文件，想知道是不是公告的那一份，可以在这里核对，文件不会上传。',
    'The first 32 characters of each digest should match the posted list of attachments. You can check your own copy here without uploading it.',
  ),
  pick: bilingual('选一份文件来核对', 'Choose a file to check'),
  differs: bilingual(
    '这份文件和公告的附件都不相同。用微信转发过的照片、重新保存过的文件也会不同；请以本页的附件为准。',
    'This file matches no announced attachment. Forwarding a photo in WeChat or re-saving a file also changes it. Rely on the attachments on this page.',
  ),
  unreadable: bilingual('这份文件读不出来，请再选一次。', 'This file cannot be read; choose it again.'),
};
const describeMatch = (title: string): Bilingual =>
  bilingual(
    `这份文件就是公告的附件《${title}》，没有改过。`,
    `This file is the announced attachment “${title}”, unchanged.`,
  );
const id = useId();
const verdict = ref<{ readonly matches: boolean; readonly words: Bilingual }>();

async function findAnnex(file: File): Promise<Annex | undefined> {
  // Compare sizes first, to avoid reading a large file that was picked by mistake.
  if (!annexes.some(({ bytes }) => bytes === file.size)) return undefined;

  const sha256 = hex(digest(new Uint8Array(await file.arrayBuffer())));
  return annexes.find((annex) => annex.sha256 === sha256);
}

async function check(event: Event): Promise<void> {
  const [file] = takeFiles(event);
  if (!file) return;

  verdict.value = await findAnnex(file).then(
    (annex) =>
      annex ? { matches: true, words: describeMatch(annex.title) } : { matches: false, words: TEXTS.differs },
    () => ({ matches: false, words: TEXTS.unreadable }),
  );
}
</script>

<template>
  <FoldPart :title="t(TEXTS.title)" :icon="Hash">
    <p class="small soft">{{ t(TEXTS.how) }}</p>
    <p v-for="(annex, index) in annexes" :key="index">
      <span lang="zh-CN">{{ annex.title }}</span> <code class="digest">{{ annex.sha256 }}</code>
    </p>
    <p class="picks">
      <input :id="id" class="unseen" type="file" @change="check($event)" />
      <label :for="id" class="button">{{ t(TEXTS.pick) }}</label>
    </p>
    <div role="status">
      <p v-if="verdict" class="panel" :class="verdict.matches ? 'good' : 'warn'">{{ t(verdict.words) }}</p>
    </div>
  </FoldPart>
</template>
