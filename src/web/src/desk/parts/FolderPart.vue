<script setup lang="ts">
/** Lists the scans in one of a poll's folders. Users can download them, and add or delete them if permitted. */
import { takeFiles } from '../../base/chosen-files.ts';
import { useForm } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api, download } from '../client.ts';
import { removeDocument, SCANS, uploadDocuments } from '../documents.ts';
import { saveBytes } from '../file.ts';
import { tell } from '../told.ts';

const { community, poll, folder, name } = defineProps<{
  community: string;
  poll: string;
  folder: string;
  /** The folder's display name. */
  name: string;
  /** Whether the document is also in another folder, so that an empty one does not mean that it is missing. */
  isSupplied?: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();

const path = { community, poll, folder };
const folderQuery = useQuery(() =>
  api.GET('/api/v1/communities/{community}/polls/{poll}/documents/{folder}', { params: { path } }),
);
const { sending, problem, send } = useForm();

const TEXTS = {
  upload: bilingual('上传', 'Upload'),
  file: bilingual('文件', 'File'),
  remove: bilingual('删除', 'Delete'),
  removed: bilingual('文件已删除。', 'File deleted.'),
  outdated: bilingual('已过时', 'Outdated'),
  uploadAgain: bilingual(
    '上传以后结果有变动，过时的文件不进备案包。请按现在的结果重新准备、上传。',
    'The result has changed, so the outdated files are left out of the filing. Upload documents that match it.',
  ),
  none: bilingual('还没有上传', 'nothing uploaded'),
};

const refresh = (): Promise<void> => folderQuery.again().then(() => emit('changed'));
const fetchFile = (id: string): Promise<Blob> =>
  download(`/api/v1/communities/${community}/polls/${poll}/documents/${folder}/${id}`);
const saveDocument = ({ id, media }: Schema<'PollDocument'>): Promise<void> =>
  send(async () => saveBytes(await fetchFile(id), `${name}.${media.split('/')[1]}`));

const upload = (event: Event): Promise<void> => send(() => uploadDocuments(path, takeFiles(event)).finally(refresh));

const remove = ({ id: file, outdated }: Schema<'PollDocument'>): Promise<void> =>
  send(async () => {
    // Download the file first so that the deletion can be undone. It may be the only copy.
    const backup = new File([await fetchFile(file)], name);
    await removeDocument(path, file);

    // Uploading an outdated file again would make it count as a current one.
    const undo = (): Promise<void> => uploadDocuments(path, [backup]).then(refresh);
    tell(TEXTS.removed, outdated ? undefined : undo);
    await refresh();
  });
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="folderQuery">
    <div class="folder" role="group" :aria-label="name">
      <label v-if="value.may_add" class="small-button file">
        {{ t(TEXTS.upload) }}<input
          type="file"
          multiple
          :accept="SCANS"
          :aria-label="`${t(TEXTS.upload)} ${name}`"
          :disabled="sending"
          @change="upload"
        />
      </label>
      <span v-if="value.documents.length === 0 && !isSupplied" class="soft">{{ t(TEXTS.none) }}</span>
      <span v-for="(scan, index) in value.documents" :key="scan.id">
        <button type="button" class="small-button" :disabled="sending" @click="saveDocument(scan)">
          {{ scan.outdated ? t(TEXTS.outdated) : '✓' }}
          {{ t(TEXTS.file) }}
          {{ index + 1 }}
        </button>
        <button
          v-if="scan.after_filing ? value.may_add : value.may_remove"
          type="button"
          class="small-button apart"
          :aria-label="`${t(TEXTS.remove)} ${index + 1}`"
          :disabled="sending"
          @click="remove(scan)"
        >
          {{ t(TEXTS.remove) }}
        </button>
      </span>
      <span v-if="value.documents.length > 0 && value.documents.every(({ outdated }) => outdated)" class="note warn">
        {{ t(TEXTS.uploadAgain) }}
      </span>
    </div>
  </AskedPart>
  <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
</template>
