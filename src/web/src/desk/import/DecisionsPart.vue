<script setup lang="ts">
/** What was decided about the file so far, the newest first. Each decision can be undone, whole or for a single row. */
import { ref } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import type { RowOf, Schema } from '../../base/asked.ts';
import { count } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import type { DraftImport } from './draft-import.ts';
import { questionOf } from './causes.ts';
import { nameOf } from './queue.ts';
import { COLUMNS, T } from './words.ts';

type Decision = RowOf<'/api/v1/communities/{community}/roll/imports/{import}/decisions'>;

const { draft, decides } = defineProps<{ draft: DraftImport; decides: boolean }>();
const { path } = draft;
const open = ref(false);
const unfolded = ref('');
const { sending, problem, send } = useForm();

const page = (of?: string) => (cursor: string | undefined) =>
  read(
    api.GET('/api/v1/communities/{community}/roll/imports/{import}/decisions', {
      params: { path, query: { names: true, ...(of !== undefined && { of }), ...(cursor !== undefined && { cursor }) } },
    }),
  );
const undo = (decision: string): Promise<void> =>
  send(async () => {
    await draft.undo(decision);
  });

function wordsOf({ action, column, code }: Schema<'ActionMade'>): Said {
  if (action === 'leave_out') return T.leftOut;
  if (action === 'fix') {
    const name = COLUMNS[column ?? ''] ?? T.written;
    return said(`改了${name.zh}`, `${name.en} changed`);
  }
  const { name } = questionOf({ code: code ?? '', rows: 1 } as Schema<'ImportCause'>);
  return said(`${name.zh}，照样收`, `${name.en}: taken as it is`);
}
const what = (own: Decision): string => own.actions.map((action) => say(wordsOf(action))).join(say(said('，', '; ')));
const who = (own: Decision): Said => (own.rows === 1 ? nameOf({ ...own, unit: own.unit! }) : said(`${count(own.rows)} 行`, `${count(own.rows)} rows`));
const toggle = (event: Event): void => void (open.value = (event.target as HTMLDetailsElement).open);
</script>

<template>
  <FoldPart :title="say(T.decided)" @toggle="toggle">
    <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
    <MoreRows v-if="open" :key="JSON.stringify(draft.asked.value?.causes)" v-slot="{ rows }" :page="page()">
      <ul class="lines">
        <li v-for="own in rows" :key="own.id">
          <strong>{{ say(who(own)) }}</strong> {{ what(own) }}
          <small>{{ own.reason }} {{ say(moment(own.decided_at)) }}</small>
          <button v-if="decides" type="button" class="small-button apart" :disabled="sending" @click="undo(own.id)">{{ say(T.undo) }}</button>
          <button
            v-if="own.rows > 1"
            type="button"
            class="small-button apart"
            :aria-expanded="unfolded === own.id"
            @click="unfolded = unfolded === own.id ? '' : own.id"
            >{{
              say(T.rowsOf)
            }}</button
          >
          <MoreRows v-if="unfolded === own.id" v-slot="{ rows: each }" :page="page(own.id)">
            <ul>
              <li v-for="one in each" :key="one.id">
                {{ say(who(one)) }} <span lang="zh-CN">{{ one.names.join('、') }}</span>
                <button v-if="decides" type="button" class="small-button apart" :disabled="sending" @click="undo(one.id)">{{ say(T.undo) }}</button>
              </li>
            </ul>
          </MoreRows>
        </li>
      </ul>
    </MoreRows>
  </FoldPart>
</template>
