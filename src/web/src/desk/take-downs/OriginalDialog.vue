<script setup lang="ts">
/** Shows a supervisor the text that was taken down. Opening it is logged. */
import { Paperclip } from 'lucide';
import type { Annex } from '../../base/annex.ts';
import { ask } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { describeTakeDown, type TakeDownMark } from '../../base/take-down.ts';
import { moment } from '../calendar.ts';
import { api, download, read } from '../client.ts';
import { saveBytes } from '../file.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { W } from '../words.ts';
import { SUBJECTS, T, type Subject } from './words.ts';

const { community, mark } = defineProps<{ community: string; subject: Subject; mark: TakeDownMark }>();
const emit = defineEmits<{ close: [] }>();
const copyQuery = ask(() =>
  read(
    api.GET('/api/v1/communities/{community}/take-downs/{take_down}', {
      params: { path: { community, take_down: mark.id } },
    }),
  ),
);
const { sending, problem, send } = useForm();
const save = ({ title, sha256 }: Annex): Promise<void> =>
  send(async () => {
    const file = await download(`/api/v1/communities/${community}/take-downs/${mark.id}/annexes/${sha256}`);
    saveBytes(file, `${title}.${file.type === 'application/pdf' ? 'pdf' : 'jpg'}`);
  });
</script>

<template>
  <DialogFrame :heading="say(SUBJECTS[subject])" :hint="say(describeTakeDown(mark))" @close="emit('close')">
    <AskedPart v-slot="{ value: copy }" :asked="copyQuery">
      <h3 lang="zh-CN">{{ copy.title }}</h3>
      <p class="text" lang="zh-CN">{{ copy.text }}</p>
      <p v-for="annex in copy.annexes" :key="annex.sha256">
        <button type="button" class="small-button" :disabled="sending" @click="save(annex)">
          <AppIcon :icon="Paperclip" /> <span lang="zh-CN">{{ annex.title }}</span>
        </button>
      </p>
      <FormProblem :problem="problem" />
      <p><b>{{ say(T.takenBy) }}</b> <span lang="zh-CN">{{ copy.taken_by }}</span></p>
      <p class="text"><b>{{ say(T.givenReason) }}</b> {{ copy.reason || say(T.noReason) }}</p>
      <h3>{{ say(T.readers) }}</h3>
      <p v-for="(reader, index) in copy.readers" :key="`reader ${index}`"
        >{{ reader.name }} · {{ say(moment(reader.at)) }}</p
      >
    </AskedPart>
    <div class="actions"><button type="button" class="button" @click="emit('close')">{{ say(W.close) }}</button></div>
  </DialogFrame>
</template>
