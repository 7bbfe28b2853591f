<script setup lang="ts">
/** Exports the unresolved rows as a workbook for someone else to fill in, and imports their answers. */
import { Download } from 'lucide';
import { ref, useId } from 'vue';
import { takeFiles } from '../../base/chosen-files.ts';
import { count } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { api, fileBody } from '../client.ts';
import { saveSheet } from '../file.ts';
import { tell } from '../told.ts';
import { IMPORT_ROUTE, type DraftImport } from './draft-import.ts';
import { SHEETS } from './files.ts';
import { TEXTS } from './words.ts';

const { draft } = defineProps<{ draft: DraftImport }>();
const { path } = draft;
const id = useId();
const { sending, problem, send } = useForm();

const isSaved = ref(false);
const save = (): Promise<void> =>
  send(async () => {
    await saveSheet(
      `/api/v1/communities/${path.community}/roll/imports/${path.import}/questions`,
      t(TEXTS.questionsName),
    );
    isSaved.value = true;
  });

async function uploadAnswers(event: Event): Promise<void> {
  const [file] = takeFiles(event);
  if (!file) return;

  await send(async () => {
    const answers = await draft.change((params) => api.POST(`${IMPORT_ROUTE}/answers`, { params, ...fileBody(file) }));
    const { id: decision, rows, waiting } = answers;
    const remainingNote =
      waiting > 0
        ? bilingual(`，其中 ${count(waiting)} 行还要核对`, `; ${count(waiting)} of them still need review`)
        : bilingual('', '');
    tell(
      bilingual(
        `按发回来的表补好了 ${count(rows)} 行${remainingNote.zh}`,
        `${count(rows)} row${rows === 1 ? '' : 's'} filled in from the file${remainingNote.en}`,
      ),
      () => draft.undo(decision),
    );
    document.getElementById('content')?.scrollIntoView();
  });
}
</script>

<template>
  <div class="import-others">
    <h3>{{ t(TEXTS.askOthers) }}</h3>
    <button type="button" class="button" :disabled="sending" @click="save">
      <AppIcon :icon="Download" />{{ t(TEXTS.save) }}
    </button>
    <p v-if="isSaved" class="hint">{{ t(TEXTS.sendNote) }} {{ t(TEXTS.sendPrivacy) }}</p>
    <input :id="id" class="unseen" type="file" :accept="SHEETS" :disabled="sending" @change="uploadAnswers" />
    <label :for="id" class="quiet small">{{ t(TEXTS.uploadAnswers) }}</label>
    <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
  </div>
</template>
