<script setup lang="ts">
/** Shows the text of a final notice, with a button for drafting a correction. */
import { useRouter } from 'vue-router';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { linkTo } from '../link.ts';
import NoticeText from '../parts/NoticeText.vue';
import { draftNotice } from './begin.ts';
import { TEXTS } from './words.ts';

const { community, notice } = defineProps<{ community: string; notice: Schema<'Notice'>; canEdit: boolean }>();
const router = useRouter();
const path = { community, poll: notice.poll };

const [draftCorrection, { sending, problem }] = useAction(async () => {
  const correction = await draftNotice(path, { kind: 'correction', corrects: notice.digest ?? '' });
  await router.push(linkTo(`notices/${correction.id}`, community, notice.poll));
});
</script>

<template>
  <FoldPart :title="t(TEXTS.text)">
    <NoticeText :kind="notice.kind" :parts="notice.parts" :relayed-by="notice.relayed_by" />
  </FoldPart>
  <p v-if="!canEdit">
    <a :href="`/api/v1/public/notices/${notice.digest}/print`" target="_blank" rel="noopener">{{ t(TEXTS.print) }}</a>
  </p>
  <FoldPart v-else :title="t(TEXTS.mistake)">
    <p>{{ t(TEXTS.mistakeNote) }}</p>
    <FormProblem :problem="problem" />
    <button type="button" class="button" :disabled="sending" @click="draftCorrection">{{ t(TEXTS.correct) }}</button>
  </FoldPart>
</template>
