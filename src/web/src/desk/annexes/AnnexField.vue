<script setup lang="ts">
/** The annexes of a poll, a question or an offer in a form: attach, name, look at, take away. */
import { ref, useId, useTemplateRef, watchPostEffect } from 'vue';
import { said } from '../../audit/said.ts';
import type { Annex } from '../../base/annex.ts';
import { asRefused } from '../../base/asked.ts';
import { size } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import { usePlace } from '../work.ts';
import './annexes.css';
import { MAX_TITLE, saveAnnex, uploadAnnex } from './annexes.ts';

const {
  label = '',
  hint = '',
  warning = '',
  wrong,
} = defineProps<{
  /** Whose annexes they are; 附件 if it is left out. */
  label?: string;
  /** What belongs here. */
  hint?: string;
  /** When the files become public, if not with the announcement of a meeting. */
  warning?: string;
  /** What the service found wrong, by the pointer below the owner of the list: `annexes`, `annexes/0/title`. */
  wrong: (field: string) => string | undefined;
}>();
const annexes = defineModel<readonly Annex[] | undefined>({ required: true });
const T = {
  annexes: said('附件', 'Attachments'),
  add: said('添加附件', 'Attach a file'),
  kinds: said(
    'PDF 或照片，每份最大 10 MB。Word、WPS、Excel 文件请先另存为 PDF。',
    'PDF or pictures of at most 10 MB each. Save Word, WPS and Excel files as PDF first.',
  ),
  title: said('附件名称', 'Attachment title'),
  look: said('下载查看', 'Download to view'),
  remove: said('移除', 'Remove'),
  sending: said('附件正在上传，请稍候。', 'The attachment is being uploaded; please wait.'),
  twice: said('这份文件已经添加过了。', 'This file is attached already.'),
  published: said(
    '会议公告发布后，任何人都能打开附件，不能再更换或撤下。PDF 按原样公开，包括批注和作者信息；请先下载查看，确认没有身份证号、手机号等个人信息。',
    'Once the meeting is announced, anybody can open the attachments, and they cannot be changed or withdrawn. A PDF is published as it is, with its comments and author: download it first, and see that it has no ID numbers, phone numbers or other personal data.',
  ),
};
const id = useId();
const { community } = usePlace();
const estate = (): string => community.value?.community ?? '';
const sending = ref(false);
/** A line for each file that failed, so that one bad file among several is not overlooked. */
const complaints = ref<string[]>([]);

// A form that was saved meanwhile would lack the annex.
const picker = useTemplateRef<HTMLInputElement>('picker');
watchPostEffect(() => picker.value?.setCustomValidity(sending.value ? say(T.sending) : ''));

async function attach(input: HTMLInputElement): Promise<void> {
  const files = [...(input.files ?? [])];
  input.value = '';
  [sending.value, complaints.value] = [true, []];
  for (const file of files) {
    try {
      const annex = await uploadAnnex(estate(), file);
      const others = annexes.value ?? [];
      if (others.some(({ sha256 }) => sha256 === annex.sha256)) complaints.value.push(`${file.name}: ${say(T.twice)}`);
      else annexes.value = [...others, annex];
    } catch (reason) {
      complaints.value.push(`${file.name}: ${asRefused(reason).message}`);
    }
  }
  sending.value = false;
}

async function look(annex: Annex): Promise<void> {
  complaints.value = [];
  await saveAnnex(estate(), annex).catch((reason: unknown) =>
    complaints.value.push(`${annex.title}: ${asRefused(reason).message}`),
  );
}
function rename(annex: Annex, title: string): void {
  annexes.value = annexes.value?.map((other) => (other.sha256 === annex.sha256 ? { ...other, title } : other));
}
function remove(annex: Annex): void {
  annexes.value = annexes.value?.filter(({ sha256 }) => sha256 !== annex.sha256);
  picker.value?.focus();
}
const faultOf = (index: number): string | undefined =>
  ['/title', '/sha256', '/bytes', ''].map((field) => wrong(`annexes/${index}${field}`)).find(Boolean);
</script>

<template>
  <div class="annex-field" role="group" :aria-labelledby="id">
    <p :id="id" class="annex-label">{{ label || say(T.annexes) }}</p>
    <p v-if="hint" class="soft small">{{ hint }}</p>
    <div v-for="(annex, index) in annexes" :key="annex.sha256" class="annex-row">
      <TextField
        :model-value="annex.title"
        :label="`${say(T.title)} ${index + 1}`"
        :most="MAX_TITLE"
        :wrong="faultOf(index)"
        @update:model-value="rename(annex, $event)"
      />
      <p>
        <button type="button" class="small-button" @click="look(annex)"
          >{{ say(T.look) }} · {{ size(annex.bytes) }}</button
        >
        <button
          type="button"
          class="small-button"
          :aria-label="`${say(T.remove)} ${annex.title}`"
          @click="remove(annex)"
          >{{
            say(T.remove)
          }}</button
        >
      </p>
    </div>
    <p v-if="annexes?.length" class="panel warn small">{{ warning || say(T.published) }}</p>
    <p>
      <!-- No `accept`: a Word file that the dialog hides cannot get its advice. -->
      <label class="small-button file"
        >+ {{ say(T.add)
        }}<input
          ref="picker"
          type="file"
          multiple
          @click="sending && $event.preventDefault()"
          @change="attach($event.target as HTMLInputElement)"
        /></label
      >
      <small class="soft" role="status">{{ ' ' }}{{ say(sending ? T.sending : T.kinds) }}</small>
    </p>
    <p v-if="wrong('annexes')" class="complaint">✗ {{ wrong('annexes') }}</p>
    <p v-for="complaint in complaints" :key="complaint" class="complaint" role="alert">✗ {{ complaint }}</p>
  </div>
</template>
