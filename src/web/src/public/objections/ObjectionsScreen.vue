<script setup lang="ts">
/** What others objected to and what was answered; the form, if the address asks for it (`new`, or what it is about). */
import { said, type Said } from '../../audit/said.ts';
import { json } from '../../base/api.ts';
import { say } from '../../base/lang.ts';
import { query, type Page, type RowOf } from '../../base/asked.ts';
import { day, people } from '../../base/figures.ts';
import MoreRows from '../../base/parts/MoreRows.vue';
import { linkTo } from '../place.ts';
import { now, path, type Poll } from '../poll.ts';
import { takesObjections } from '../states.ts';
import ObjectionForm from './ObjectionForm.vue';
import { ABOUT, DECISIONS, W } from './words.ts';

defineProps<{ poll: Poll; more: string }>();
type Row = RowOf<'/api/v1/public/polls/{poll}/objections'>;
const page = (cursor: string | undefined): Promise<Page<Row>> => json(path(`objections${query({ cursor })}`));
const COLON = said('：', ': ');

function describeDisputed(voters: number): Said {
  const owners = people(voters);
  return said(`这条异议最多影响 ${owners.zh}的票。`, `This objection can affect the votes of ${owners.en} at most.`);
}
</script>

<template>
  <p class="small">{{ say(W.intro) }}</p>
  <ObjectionForm v-if="more && takesObjections(poll, now)" :poll="poll" :about="more" />
  <template v-else>
    <p v-if="!takesObjections(poll, now)" class="panel warn">{{ say(W.over) }}</p>
    <MoreRows :page="page">
      <template #default="{ rows }">
        <ul class="cards">
          <li v-for="row in rows" :key="row.number">
            <div class="row">
              <b>{{ say(W.number) }}{{ row.number }}{{ say(W.numberEnd) }} · {{ say(ABOUT[row.about] ?? said(row.about, row.about)) }}</b>
              <span v-if="row.answer" class="tag" :class="{ good: row.answer.decision !== 'rejected' }">{{ say(DECISIONS[row.answer.decision] ?? said(row.answer.decision, row.answer.decision)) }}</span>
              <span v-else-if="row.withdrawn_at" class="tag">{{ say(W.withdrawn) }}</span>
              <span v-else class="tag warn">{{ say(W.waits) }}</span>
            </div>
            <p class="small soft">{{ say(W.by) }} <span lang="zh-CN">{{ row.name }}</span> · {{ say(day(row.at)) }}</p>
            <template v-if="row.answer">
              <p><span class="soft">{{ say(W.summary) }}{{ say(COLON) }}</span><span lang="zh-CN">{{ row.answer.summary }}</span></p>
              <p><span class="soft">{{ say(W.answer) }}{{ say(COLON) }}</span><span class="text" lang="zh-CN">{{ row.answer.text }}</span> <span class="soft small keep">{{ say(day(row.answer.at)) }}</span></p>
              <p v-if="row.about === 'result' && row.answer.decision !== 'rejected'"><a :href="linkTo('result')">{{ say(W.toResult) }}</a></p>
              <p v-if="row.answer.disputed?.people">{{ say(describeDisputed(row.answer.disputed.people)) }}</p>
            </template>
          </li>
        </ul>
        <a class="quiet" :href="`/e/${poll.community}#/me`">{{ say(W.own) }}</a>
      </template>
      <template #none><p class="card">{{ say(W.none) }}</p></template>
    </MoreRows>
    <div v-if="takesObjections(poll, now)" class="foot"><a class="button main" :href="linkTo('objections', 'new')">{{ say(W.new) }}</a></div>
  </template>
</template>
