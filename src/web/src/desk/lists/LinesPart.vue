<script setup lang="ts">
/** Every line of a list with its evidence. The service logs the look, so this is shown only when somebody asks for it. */
import { ask } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { moment } from '../calendar.ts';
import { api, download, read } from '../client.ts';
import { saveBytes } from '../file.ts';
import { labelled } from '../words.ts';
import { nameUnits } from './households.ts';
import { addressOf, type ListPath, type NamedList } from './list.ts';
import { LINE_STATES, T, WAYS } from './words.ts';

const { path, list } = defineProps<{ path: ListPath; list: NamedList }>();
const asked = ask(() => read(api.GET('/api/v1/communities/{community}/lists/{list}/lines', { params: { path } })));
const nameAnswers = (answers: readonly (number | null)[]): string =>
  answers.map((answer, index) => list.questions[index]?.options[answer ?? -1] ?? '—').join(' / ');

const { sending, problem, send } = useForm();
const saveScan = (scan: string, name: string): Promise<void> =>
  send(async () => {
    const file = await download(addressOf(path, `scans/${scan}`));
    saveBytes(file, `${name}.${file.type === 'application/pdf' ? 'pdf' : 'jpg'}`);
  });
</script>

<template>
  <AskedPart v-slot="{ value: { items } }" :asked="asked">
    <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
    <div class="scroll" tabindex="0">
      <table class="list">
        <thead>
          <tr><th>{{ say(T.flat) }}</th><th>{{ say(T.name) }}</th><th>{{ say(T.answer) }}</th><th>{{ say(T.evidence) }}</th></tr>
        </thead>
        <tbody>
          <tr v-for="line in items" :key="line.id">
            <td>{{ say(nameUnits(line.units)) }}</td>
            <td lang="zh-CN">{{ line.name }}</td>
            <td>
              <span lang="zh-CN">{{ nameAnswers(line.answers) }}</span> <span v-if="line.status !== 'counts'" class="tag">{{ say(LINE_STATES[line.status]) }}</span>
              <div v-if="line.comment" class="text" lang="zh-CN">{{ line.comment.text }}</div>
            </td>
            <td>
              {{ say(WAYS[line.way]) }} · {{ say(moment(line.at)) }}
              <small v-if="line.agent" class="apart">{{ say(labelled(T.agent, line.agent)) }}</small>
              <small v-if="line.entered_by" class="apart">{{ say(labelled(T.enteredBy, line.entered_by)) }}</small>
              <button v-if="line.scan" type="button" class="small-button" :disabled="sending" @click="saveScan(line.scan, nameUnits(line.units).zh)">{{ say(T.scan) }}</button>
              <svg v-if="line.signature" class="list-signature" role="img" :aria-label="say(T.signature)" viewBox="0 0 600 300"><path :d="line.signature" /></svg>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </AskedPart>
</template>
