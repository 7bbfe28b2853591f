<script setup lang="ts">
/** The comments on a draft, each with its paragraph, and their answers. */
import { computed, reactive, shallowRef } from 'vue';
import type { Form } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import TakenDownNote from '../../base/parts/TakenDownNote.vue';
import TextField from '../../base/parts/TextField.vue';
import { useQuery, type RowOf } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import NewsButton from '../news/NewsButton.vue';
import { describeCommentAnswers } from '../news/texts.ts';
import FormDialog from '../parts/FormDialog.vue';
import TakeDownButton from '../take-downs/TakeDownButton.vue';
import { loadWork } from '../work.ts';
import type { ListPath, NamedList } from './list.ts';
import { TEXTS } from './words.ts';

type Comment = RowOf<'/api/v1/communities/{community}/lists/{list}/comments'>;

const { path, list } = defineProps<{ path: ListPath; list: NamedList; mayAct: boolean }>();
const commentsQuery = useQuery(() =>
  api.GET('/api/v1/communities/{community}/lists/{list}/comments', { params: { path } }),
);
const comments = computed(() =>
  [...(commentsQuery.value?.items ?? [])].sort((first, second) => (first.paragraph ?? 0) - (second.paragraph ?? 0)),
);
const unansweredCount = computed(() => comments.value.filter(({ answer }) => !answer).length);
const paragraphText = ({ paragraph }: Comment): string => list.paragraphs[(paragraph ?? 0) - 1] ?? '';

const selectedComment = shallowRef<Comment>();
const fields = reactive({ decision: '', reason: '', summary: '' });

function openReplyDialog(comment: Comment): void {
  const { answer: existingAnswer } = comment;
  const decision = existingAnswer && (existingAnswer.adopted ? 'adopted' : 'declined');
  Object.assign(fields, {
    decision: decision ?? '',
    reason: existingAnswer?.reason ?? '',
    summary: existingAnswer?.text ?? comment.text,
  });
  selectedComment.value = comment;
}

async function sendReply(key: Form['key']): Promise<void> {
  if (!selectedComment.value) return;

  const { number, text } = selectedComment.value;
  const reason = fields.reason.trim();
  const summary = fields.summary.trim();
  const body = {
    adopted: fields.decision === 'adopted',
    ...(reason && { reason }),
    ...(summary !== text && { summary }),
  };

  await api.POST('/api/v1/communities/{community}/lists/{list}/comments/{comment}/answer', {
    params: { path: { ...path, comment: number } },
    headers: key([number, body]),
    body,
  });

  await Promise.all([commentsQuery.again(), loadWork()]);
  selectedComment.value = undefined;
}

const DECISIONS = { adopted: TEXTS.commentAdopted, declined: TEXTS.commentDeclined };
</script>

<template>
  <section class="card">
    <header>
      <h2>{{ t(TEXTS.comments) }}</h2>
      <span v-if="unansweredCount > 0" class="tag warn">{{ t(TEXTS.unansweredCount(unansweredCount)) }}</span>
    </header>
    <AskedPart :asked="commentsQuery">
      <p v-if="comments.length === 0" class="empty">{{ t(TEXTS.noComments) }}</p>
      <ul class="list">
        <li v-for="comment in comments" :key="comment.number">
          <div class="grow">
            <p>{{ t(TEXTS.paragraph(comment.paragraph)) }} · {{ t(moment(comment.at)) }}</p>
            <div class="text" lang="zh-CN">{{ comment.text }}</div>
            <div v-if="comment.answer" class="text">
              <span class="tag" :class="{ good: comment.answer.adopted }">
                {{ t(comment.answer.adopted ? TEXTS.commentAdopted : TEXTS.commentDeclined) }}
              </span>{{ ' ' }}<span lang="zh-CN">{{ comment.answer.reason }}</span>
            </div>
            <TakenDownNote :mark="comment.taken_down" />
          </div>
          <TakeDownButton
            v-if="comment.answer"
            :id="list.id"
            subject="comment"
            :name="comment.text"
            :number="comment.number"
            :mark="comment.taken_down"
            @done="commentsQuery.again()"
          />
          <button v-if="mayAct" type="button" class="small-button" @click="openReplyDialog(comment)">
            {{ t(comment.answer ? TEXTS.editButton : TEXTS.reply) }}
          </button>
        </li>
      </ul>
      <NewsButton
        v-if="unansweredCount < comments.length"
        :write="() => describeCommentAnswers(list.title, comments)"
      />
    </AskedPart>
  </section>
  <FormDialog
    v-if="selectedComment"
    v-slot="{ wrong }"
    :heading="t(TEXTS.reply)"
    :hint="t(TEXTS.paragraph(selectedComment.paragraph))"
    :submit="sendReply"
    :button="t(TEXTS.replySend)"
    problem-below
    @close="selectedComment = undefined"
  >
    <p v-if="paragraphText(selectedComment)" class="panel" lang="zh-CN">{{ paragraphText(selectedComment) }}</p>
    <TextField
      v-model="fields.summary"
      :label="t(TEXTS.summary)"
      :hint="t(TEXTS.summaryHint)"
      :lines="3"
      :most="1000"
      :wrong="wrong['summary']"
    />
    <ChoiceField v-model="fields.decision" class="inline" :label="t(TEXTS.reply)" :choices="toChoices(DECISIONS)" />
    <TextField
      v-model="fields.reason"
      :label="t(TEXTS.reason)"
      :hint="t(TEXTS.reasonHint)"
      :lines="3"
      :most="1000"
      :optional="fields.decision === 'adopted'"
      :wrong="wrong['reason']"
    />
  </FormDialog>
</template>
