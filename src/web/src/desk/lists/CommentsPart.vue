<script setup lang="ts">
/** The comments on a draft, each with its paragraph, and their answers. */
import { computed, reactive, shallowRef } from 'vue';
import { ask, type RowOf } from '../../base/asked.ts';
import type { Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import TakenDownNote from '../../base/parts/TakenDownNote.vue';
import TextField from '../../base/parts/TextField.vue';
import { moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import TakeDownButton from '../take-downs/TakeDownButton.vue';
import { loadWork } from '../work.ts';
import type { ListPath, NamedList } from './list.ts';
import { T } from './words.ts';

type Comment = RowOf<'/api/v1/communities/{community}/lists/{list}/comments'>;

const { path, list } = defineProps<{ path: ListPath; list: NamedList; mayAct: boolean }>();
const commentsQuery = ask(() =>
  read(api.GET('/api/v1/communities/{community}/lists/{list}/comments', { params: { path } })),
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

const DECISIONS = Object.entries({ adopted: T.commentAdopted, declined: T.commentDeclined });
</script>

<template>
  <section class="card">
    <header>
      <h2>{{ say(T.comments) }}</h2>
      <span v-if="unansweredCount > 0" class="tag warn">{{ say(T.unansweredCount(unansweredCount)) }}</span>
    </header>
    <AskedPart :asked="commentsQuery">
      <p v-if="comments.length === 0" class="empty">{{ say(T.noComments) }}</p>
      <ul class="list">
        <li v-for="comment in comments" :key="comment.number">
          <div class="grow">
            <p>{{ say(T.paragraph(comment.paragraph)) }} · {{ say(moment(comment.at)) }}</p>
            <div class="text" lang="zh-CN">{{ comment.text }}</div>
            <div v-if="comment.answer" class="text"
              ><span class="tag" :class="{ good: comment.answer.adopted }">{{
                say(comment.answer.adopted ? T.commentAdopted : T.commentDeclined)
              }}</span>{{ ' ' }}<span lang="zh-CN">{{ comment.answer.reason }}</span></div
            >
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
          <button v-if="mayAct" type="button" class="small-button" @click="openReplyDialog(comment)">{{
            say(comment.answer ? T.editButton : T.reply)
          }}</button>
        </li>
      </ul>
    </AskedPart>
  </section>
  <FormDialog
    v-if="selectedComment"
    v-slot="{ wrong }"
    :heading="say(T.reply)"
    :hint="say(T.paragraph(selectedComment.paragraph))"
    :submit="sendReply"
    :button="say(T.replySend)"
    problem-below
    @close="selectedComment = undefined"
  >
    <p v-if="paragraphText(selectedComment)" class="panel" lang="zh-CN">{{ paragraphText(selectedComment) }}</p>
    <TextField
      v-model="fields.summary"
      :label="say(T.summary)"
      :hint="say(T.summaryHint)"
      :lines="3"
      :most="1000"
      :wrong="wrong['summary']"
    />
    <ChoiceField
      v-model="fields.decision"
      class="inline"
      :label="say(T.reply)"
      :choices="DECISIONS.map(([value, name]) => ({ value, name: say(name) }))"
    />
    <TextField
      v-model="fields.reason"
      :label="say(T.reason)"
      :hint="say(T.reasonHint)"
      :lines="3"
      :most="1000"
      :optional="fields.decision === 'adopted'"
      :wrong="wrong['reason']"
    />
  </FormDialog>
</template>
