<script setup lang="ts">
/**
 * Drafts a correction of the meeting notice for a candidate's misprinted name. The ballot and the record keep the old
 * spelling, and the text rules out a change of person, so that nobody can be swapped in this way.
 */
import { ref } from 'vue';
import { useRouter } from 'vue-router';
import { Refused } from '../../base/api.ts';
import { buildingOf } from '../../base/candidate.ts';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, chineseOnly, t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import FormDialog from '../parts/FormDialog.vue';
import { labelled } from '../words.ts';
import { draftNotice } from './begin.ts';
import { GAP } from './known.ts';
import { listNotices, readNotice, saveNotice } from './requests.ts';

const { poll, candidate, number } = defineProps<{
  poll: Schema<'Poll'>;
  candidate: Schema<'Candidate'>;
  /** The candidate's number on the ballot. */
  number: number;
}>();

const TEXTS = {
  heading: bilingual('名字印错了', 'Misprinted name'),
  hint: bilingual(
    '贴一份更正公告就行，选票不用重印。只能改写法，不能换人；表决结果里仍是原来的写法。',
    'Post a correction; the ballots need not be reprinted. You can fix the spelling, but not replace the person. The result keeps the old spelling.',
  ),
  name: bilingual('正确的姓名', 'Correct name'),
  same: bilingual('请填改正以后的姓名。', 'Enter the corrected name.'),
  draft: bilingual('写更正公告', 'Write a correction'),
  noNotice: bilingual('请先把会议公告定稿，再来更正。', 'Finalise the meeting notice first, then correct it.'),
};

const router = useRouter();
const path = { community: poll.community, poll: poll.id };
const name = ref<string>('');

async function findNoticeToCorrect(): Promise<string> {
  const digest = (await listNotices(path)).filter((notice) => notice.kind === 'meeting' && notice.digest).pop()?.digest;
  if (!digest) throw new Refused('no_such_notice', t(TEXTS.noNotice), 409);
  return digest;
}

const writeCorrection = (correctName: string): string =>
  chineseOnly(
    `\n${number} 号候选人（${buildingOf(candidate)}，${candidate.age_band} 岁）的姓名误写为“${candidate.name}”，应为“${correctName}”。\n这只是更正写法，候选人还是同一个人。选票不重印，投给 ${number} 号的票都有效；表决结果里仍写作“${candidate.name}”。认为换了人的，请马上向街道或居委会反映。`,
  );

async function draftCorrection(): Promise<void> {
  const correctName = name.value.trim();
  if (correctName === '' || correctName === candidate.name) throw new Refused('fields', t(TEXTS.same), 422);

  const { id } = await draftNotice(path, { kind: 'correction', corrects: await findNoticeToCorrect() });
  const { value: draft, version } = await readNotice(path, id);

  const parts = draft.parts.map(({ part, text }) => ({
    part,
    text: text.replace(GAP, () => writeCorrection(correctName)),
  }));
  await saveNotice(path, id, version, { parts, places: draft.places });

  await router.push(linkTo(`notices/${id}`, path.community, path.poll));
}
</script>

<template>
  <FormDialog :heading="t(labelled(TEXTS.heading, candidate.name))" :submit="draftCorrection" :button="t(TEXTS.draft)">
    <p>{{ t(TEXTS.hint) }}</p>
    <TextField v-model="name" :label="t(TEXTS.name)" :most="40" />
  </FormDialog>
</template>
