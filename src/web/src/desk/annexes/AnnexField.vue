<script setup lang="ts">
/** A form field for uploading, renaming, downloading and removing attachments. */
import { ref, useId, useTemplateRef, watchPostEffect } from 'vue';
import type { Annex } from '../../base/annex.ts';
import { takeFiles } from '../../base/chosen-files.ts';
import { size } from '../../base/figures.ts';
import TextField from '../../base/parts/TextField.vue';
import { asRefused } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { usePlace } from '../work.ts';
import './annexes.css';
import { MAX_TITLE, saveAnnex, uploadAnnex } from './annexes.ts';

const { wrong } = defineProps<{
  /** Defaults to "Attachments". */
  label?: string;
  /** Describes which files to attach. */
  hint?: string;
  /** Replaces the default warning that the files become public when the meeting is announced. */
  warning?: string;
  /** Returns the server's error for a relative field pointer, such as `annexes` or `annexes/0/title`. */
  wrong: (field: string) => string | undefined;
}>();
const annexes = defineModel<readonly Annex[] | undefined>({ required: true });

const TEXTS = {
  annexes: bilingual('附件', 'Attachments'),
  add: bilingual('添加附件', 'Attach a file'),
  kinds: bilingual(
    'PDF 或照片，每份最大 10 MB。Word、WPS、Excel 文件请先另存为 PDF。',
    'PDFs or images, up to 10 MB each. Save Word, WPS and Excel files as PDF first.',
  ),
  title: bilingual('附件名称', 'Attachment title'),
  look: bilingual('下载查看', 'Download to view'),
  remove: bilingual('移除', 'Remove'),
  sending: bilingual('附件正在上传，请稍候。', 'Uploading the attachment. Please wait.'),
  twice: bilingual('这份文件已经添加过了。', 'This file is already attached.'),
  published: bilingual(
    '会议公告发布后，任何人都能打开附件，不能再更换或撤下。PDF 的正文和批注都会公开；请先下载查看，确认没有身份证号、手机号等个人信息。',
    'Once the meeting is announced, the attachments are public and cannot be changed or withdrawn. PDFs keep their comments, so download each one and check that it contains no ID numbers, phone numbers or other personal data.',
  ),
};

const id = useId();
const { community } = usePlace();
const communityId = (): string => community.value?.community ?? '';
const sending = ref(false);
/** One message per failed file, so that a single failure in a batch is not overlooked. */
const errors = ref<string[]>([]);

// Block submission during an upload, or the form would be saved without the attachment.
const picker = useTemplateRef<HTMLInputElement>('picker');
watchPostEffect(() => picker.value?.setCustomValidity(sending.value ? t(TEXTS.sending) : ''));

async function attach(event: Event): Promise<void> {
  const files = takeFiles(event);
  sending.value = true;
  errors.value = [];

  for (const file of files) {
    try {
      const annex = await uploadAnnex(communityId(), file);
      const others = annexes.value ?? [];
      if (others.some(({ sha256 }) => sha256 === annex.sha256)) errors.value.push(`${file.name}: ${t(TEXTS.twice)}`);
      else annexes.value = [...others, annex];
    } catch (reason) {
      errors.value.push(`${file.name}: ${asRefused(reason).message}`);
    }
  }
  sending.value = false;
}

async function downloadAttachment(annex: Annex): Promise<void> {
  errors.value = [];
  await saveAnnex(communityId(), annex).catch((reason: unknown) =>
    errors.value.push(`${annex.title}: ${asRefused(reason).message}`),
  );
}

function rename(annex: Annex, title: string): void {
  annexes.value = annexes.value?.map((other) => (other.sha256 === annex.sha256 ? { ...other, title } : other));
}

function remove(annex: Annex): void {
  annexes.value = annexes.value?.filter(({ sha256 }) => sha256 !== annex.sha256);
  picker.value?.focus();
}

const findError = (index: number): string | undefined =>
  ['/title', '/sha256', '/bytes', ''].map((field) => wrong(`annexes/${index}${field}`)).find(Boolean);
</script>

<template>
  <div class="annex-field" role="group" :aria-labelledby="id">
    <p :id="id" class="annex-label">{{ label || t(TEXTS.annexes) }}</p>
    <p v-if="hint" class="soft small">{{ hint }}</p>
    <div v-for="(annex, index) in annexes" :key="annex.sha256" class="annex-row">
      <TextField
        :model-value="annex.title"
        :label="`${t(TEXTS.title)} ${index + 1}`"
        :most="MAX_TITLE"
        :wrong="findError(index)"
        @update:model-value="rename(annex, $event)"
      />
      <p>
        <button type="button" class="small-button" @click="downloadAttachment(annex)">
          {{ t(TEXTS.look) }} · {{ size(annex.bytes) }}
        </button>
        <button
          type="button"
          class="small-button"
          :aria-label="`${t(TEXTS.remove)} ${annex.title}`"
          @click="remove(annex)"
        >
          {{ t(TEXTS.remove) }}
        </button>
      </p>
    </div>
    <p v-if="annexes?.length" class="panel warn small">{{ warning || t(TEXTS.published) }}</p>
    <p>
      <!-- There is no `accept` filter, so that users who pick a Word file are told how to convert it. -->
      <label class="small-button file">
        {{ '+' }}
        {{ t(TEXTS.add) }}<input ref="picker" type="file" multiple @click="sending && $event.preventDefault()" @change="attach" />
      </label>
      <small class="soft" role="status">
        {{ ' ' }}{{ t(sending ? TEXTS.sending : TEXTS.kinds) }}
      </small>
    </p>
    <p v-if="wrong('annexes')" class="complaint">✗ {{ wrong('annexes') }}</p>
    <p v-for="error in errors" :key="error" class="complaint" role="alert">✗ {{ error }}</p>
  </div>
</template>
