<script setup lang="ts">
/** The comments on a draft, each with its paragraph, and their answers. */
import { computed, reactive, shallowRef } from 'vue';
import { ask, type RowOf } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { W } from '../words.ts';
import { loadWork } from '../work.ts';
import type { ListPath, NamedList } from './list.ts';
import { T } from './words.ts';

type Comment = RowOf<'/api/v1/communities/{community}/lists/{list}/comments'>;

const { path, list } = defineProps<{ path: ListPath; list: NamedList; mayAct: boolean }>();
const asked = ask(() => read(api.GET('/api/v1/communities/{community}/lists/{list}/comments', { params: { path } })));
const comments = computed(() => [...(asked.value?.items ?? [])].sort((one, other) => (one.paragraph ?? 0) - (other.paragraph ?? 0)));
const unanswered = computed(() => comments.value.filter(({ answer }) => !answer).length);
const quote = ({ paragraph }: Comment): string => list.paragraphs[(paragraph ?? 0) - 1] ?? '';

const open = shallowRef<Comment>();
const fields = reactive({ decision: '', reason: '', summary: '' });
const { sending, problem, wrong, key, send } = useForm();
function begin(comment: Comment): void {
  const { answer: given } = comment;
  const decision = given && (given.adopted ? 'adopted' : 'declined');
  Object.assign(fields, { decision: decision ?? '', reason: given?.reason ?? '', summary: given?.text ?? comment.text });
  [open.value, problem.value] = [comment, undefined];
}
const answer = ({ number, text }: Comment): Promise<void> =>
  send(async () => {
    const [reason, summary] = [fields.reason.trim(), fields.summary.trim()];
    const body = { adopted: fields.decision === 'adopted', ...(reason && { reason }), ...(summary !== text && { summary }) };
    await api.POST('/api/v1/communities/{community}/lists/{list}/comments/{comment}/answer', {
      params: { path: { ...path, comment: number } },
      headers: key([number, body]),
      body,
    });
    await Promise.all([asked.again(), loadWork()]);
    open.value = undefined;
  });
const DECISIONS = Object.entries({ adopted: T.adopted, declined: T.declined });
</script>

<template>
  <section class="card">
    <header>
      <h2>{{ say(T.comments) }}</h2>
      <span v-if="unanswered > 0" class="tag warn">{{ say(T.unanswered(unanswered)) }}</span>
    </header>
    <AskedPart :asked="asked">
      <p v-if="comments.length === 0" class="empty">{{ say(T.noComments) }}</p>
      <ul class="list">
        <li v-for="comment in comments" :key="comment.number">
          <div class="grow">
            <p>{{ say(T.paragraph(comment.paragraph)) }} · {{ say(moment(comment.at)) }}</p>
            <div class="text" lang="zh-CN">{{ comment.text }}</div>
            <div v-if="comment.answer" class="text"><span class="tag" :class="{ good: comment.answer.adopted }">{{ say(comment.answer.adopted ? T.adopted : T.declined) }}</span> <span lang="zh-CN">{{ comment.answer.reason }}</span></div>
          </div>
          <button v-if="mayAct" type="button" class="small-button" @click="begin(comment)">{{ say(comment.answer ? T.edit : T.reply) }}</button>
        </li>
      </ul>
    </AskedPart>
  </section>
  <DialogFrame v-if="open" :heading="say(T.reply)" :hint="say(T.paragraph(open.paragraph))" @close="open = undefined">
    <form @submit.prevent="answer(open)">
      <p v-if="quote(open)" class="panel" lang="zh-CN">{{ quote(open) }}</p>
      <TextField v-model="fields.summary" :label="say(T.summary)" :hint="say(T.summaryHint)" :lines="3" :most="1000" :wrong="wrong['summary']" />
      <ChoiceField v-model="fields.decision" class="inline" :label="say(T.reply)" :choices="DECISIONS.map(([value, name]) => ({ value, name: say(name) }))" />
      <TextField v-model="fields.reason" :label="say(T.reason)" :hint="say(T.reasonHint)" :lines="3" :most="1000" :optional="fields.decision === 'adopted'" :wrong="wrong['reason']" />
      <FormProblem :problem="problem" />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending">{{ say(T.replySend) }}</button>
        <button type="button" class="button" @click="open = undefined">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
