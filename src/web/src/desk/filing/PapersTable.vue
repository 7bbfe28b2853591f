<script setup lang="ts">
/** Lists the filing documents, each with its status and buttons to print it and upload the signed copy. */
import { Check, CircleAlert, LockKeyhole, Pencil, Printer } from 'lucide';
import { useRoute } from 'vue-router';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import FilesButton from './FilesButton.vue';
import type { Paper, Sheet } from './papers.ts';
import { TEXTS } from './words.ts';

defineProps<{
  community: string;
  poll: string;
  papers: readonly Paper[];
  /** Whether the user may edit the filing. */
  mayEdit: boolean;
  isCounted: boolean;
  hasMinutes: boolean;
}>();
defineEmits<{ print: [sheet: Sheet, name: string]; write: []; changed: [] }>();
/** The document to highlight, if the user followed a task's link. */
const highlightedKey = useRoute().query['paper'];

function describeState(files: number, outdatedFiles: number): Bilingual {
  if (files > 0) return TEXTS.ready;
  return outdatedFiles > 0 ? TEXTS.outdatedPaper : TEXTS.missing;
}
</script>

<template>
  <section class="card filing-papers">
    <table class="list checklist">
      <thead>
        <tr>
          <td class="minor"></td>
          <th scope="col">{{ t(TEXTS.paper) }}</th>
          <th scope="col">{{ t(TEXTS.printColumn) }}</th>
          <th scope="col">{{ t(TEXTS.uploadSigned) }}</th>
          <th scope="col" class="number minor">{{ t(TEXTS.state) }}</th>
        </tr>
      </thead>
      <tbody>
        <tr
          v-for="({ key, name, note, sheet, source, isWithheld, files, outdatedFiles, jointFolders }, index) in papers"
          :key="key"
          :class="{ lacking: isCounted && files === 0, wanted: key === highlightedKey && files === 0 }"
        >
          <td class="soft minor">{{ index + 1 }}</td>
          <th scope="row">
            <strong>{{ t(name) }}</strong>
            {{ ' ' }}
            <span v-if="key === highlightedKey && files === 0" class="tag lamp">{{ t(TEXTS.uploadFirst) }}</span>
            <small v-if="note">{{ t(note) }}</small>
          </th>
          <td>
            <button
              v-if="sheet && isCounted && (key !== 'minutes' || hasMinutes || !mayEdit)"
              type="button"
              class="quiet filing-link"
              :aria-label="t(TEXTS.printOne(name))"
              @click="$emit('print', sheet, t(name))"
            >
              <AppIcon :icon="Printer" />{{ t(TEXTS.print) }}
            </button>
            <small v-else-if="!sheet || !isCounted">
              {{ t(sheet ? TEXTS.afterCount : (source ?? TEXTS.ownPaper)) }}
            </small>
            <button
              v-if="key === 'minutes' && mayEdit && isCounted"
              type="button"
              class="quiet filing-link"
              @click="$emit('write')"
            >
              <AppIcon :icon="Pencil" />{{ t(hasMinutes ? TEXTS.change : TEXTS.minutes) }}
            </button>
          </td>
          <td>
            <FilesButton
              v-if="!isWithheld"
              :community="community"
              :poll="poll"
              :folder="key"
              :name="t(name)"
              :files="files + outdatedFiles"
              :joint-folders="jointFolders"
              :may-add="mayEdit"
              @changed="$emit('changed')"
            />
          </td>
          <td class="number minor">
            <span class="tag" :class="files > 0 ? 'good' : 'warn'">
              <AppIcon :icon="files > 0 ? Check : CircleAlert" />{{ t(describeState(files, outdatedFiles)) }}
            </span>
          </td>
        </tr>
      </tbody>
    </table>
    <p class="soft small">
      <AppIcon :icon="LockKeyhole" />
      {{ t(isCounted ? TEXTS.privacyWarning : TEXTS.askOffice) }}
    </p>
  </section>
</template>
