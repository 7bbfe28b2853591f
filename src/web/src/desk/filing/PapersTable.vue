<script setup lang="ts">
/** Lists the filing documents, each with its status and buttons to print it and upload the signed copy. */
import { Check, CircleAlert, LockKeyhole, Pencil, Printer } from 'lucide';
import { useRoute } from 'vue-router';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FilesButton from './FilesButton.vue';
import type { Paper, Sheet } from './papers.ts';
import { T } from './words.ts';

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
</script>

<template>
  <section class="card filing-papers">
    <table class="list checklist">
      <thead>
        <tr>
          <td class="minor"></td>
          <th scope="col">{{ say(T.paper) }}</th>
          <th scope="col">{{ say(T.printColumn) }}</th>
          <th scope="col">{{ say(T.uploadSigned) }}</th>
          <th scope="col" class="number minor">{{ say(T.state) }}</th>
        </tr>
      </thead>
      <tbody>
        <tr
          v-for="({ key, name, note, sheet, source, files }, index) in papers"
          :key="key"
          :class="{ lacking: isCounted && files === 0, wanted: key === highlightedKey && files === 0 }"
        >
          <td class="soft minor">{{ index + 1 }}</td>
          <th scope="row">
            <strong>{{ say(name) }}</strong>{{ ' '
            }}<span v-if="key === highlightedKey && files === 0" class="tag lamp">{{ say(T.uploadFirst) }}</span>
            <small v-if="note">{{ say(note) }}</small>
          </th>
          <td>
            <button
              v-if="sheet && isCounted && (key !== 'minutes' || hasMinutes || !mayEdit)"
              type="button"
              class="quiet filing-link"
              :aria-label="say(T.printOne(name))"
              @click="$emit('print', sheet, say(name))"
              ><AppIcon :icon="Printer" />{{ say(T.print) }}</button
            >
            <small v-else-if="!sheet || !isCounted">{{ say(sheet ? T.afterCount : (source ?? T.ownPaper)) }}</small>
            <button
              v-if="key === 'minutes' && mayEdit && isCounted"
              type="button"
              class="quiet filing-link"
              @click="$emit('write')"
              ><AppIcon :icon="Pencil" />{{ say(hasMinutes ? T.change : T.minutes) }}</button
            >
          </td>
          <td
            ><FilesButton
              :community="community"
              :poll="poll"
              :folder="key"
              :name="say(name)"
              :files="files"
              :may-add="mayEdit"
              @changed="$emit('changed')"
            /></td
          >
          <td class="number minor">
            <span class="tag" :class="files > 0 ? 'good' : 'warn'"
              ><AppIcon :icon="files > 0 ? Check : CircleAlert" />{{ say(files > 0 ? T.ready : T.missing) }}</span
            >
          </td>
        </tr>
      </tbody>
    </table>
    <p class="soft small"><AppIcon :icon="LockKeyhole" /> {{ say(isCounted ? T.privacyWarning : T.askOffice) }}</p>
  </section>
</template>
