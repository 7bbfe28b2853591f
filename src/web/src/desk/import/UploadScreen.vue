<script setup lang="ts">
/** Import the roll (导入名册): uploads a file and lists unfinished imports. This does not change the roll yet. */
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import { useForm } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type RowOf } from '../../base/query.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { readAll } from '../client.ts';
import { saveSheet } from '../file.ts';
import { linkTo } from '../link.ts';
import { isInGroup, loadWork, tasksOf, usePlace } from '../work.ts';
import DiscardDialog from './DiscardDialog.vue';
import FilePicker from './FilePicker.vue';
import { fileNames, sendRoll } from './files.ts';
import './import.css';
import InviteOwners from './InviteOwners.vue';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const router = useRouter();
const context = usePlace();
const mayDecide = computed(() => isInGroup(context.community.value));
const mayInviteOwners = computed(() => {
  const isRollMissing = tasksOf(context.community.value)?.tasks.some(({ kind }) => kind === 'roll_missing');
  return isRollMissing && mayDecide.value && hasPublicAddress() && !context.community.value?.rehearsal_of;
});

const imports = useQuery(() => readAll('/api/v1/communities/{community}/roll/imports', { path: { community } }));
const unfinishedImports = computed(() => imports.value?.filter((entry) => entry.state === 'open').reverse() ?? []);

const { sending, problem, key, send } = useForm();
const name = ref('');
const upload = (file: File): Promise<void> =>
  send(async () => {
    name.value = file.name;
    const { value } = await sendRoll(community, file, key([file.name, file.size, file.lastModified]));
    fileNames.set(value.id, file.name);
    void loadWork();
    await router.push(linkTo(`roll/import/${value.id}`, community));
  });

const template = useForm();
const saveTemplate = (): Promise<void> =>
  template.send(() => saveSheet('/api/v1/roll-template', t(TEXTS.templateName)));

const importToDiscard = ref<RowOf<'/api/v1/communities/{community}/roll/imports'>>();
async function onDiscarded(): Promise<void> {
  importToDiscard.value = undefined;
  await Promise.all([imports.again(), loadWork()]);
}
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.upload) }}</h1>
  <section v-if="mayDecide" class="card">
    <header>
      <h2>{{ t(TEXTS.uploadFile) }}</h2>
      <p>{{ t(TEXTS.uploadNote) }}</p>
    </header>
    <FilePicker :label="t(TEXTS.choose)" :is-uploading="sending" @pick="upload">
      <p class="hint">{{ t(TEXTS.formats) }}</p>
      <p v-if="sending" role="status">{{ t(TEXTS.reading) }} <span lang="zh-CN">{{ name }}</span></p>
    </FilePicker>
    <div v-if="problem" class="panel bad" role="alert" tabindex="-1">
      <p><strong lang="zh-CN">{{ name }}</strong></p>
      <p>✗ {{ problem.message }}</p>
    </div>
    <p>
      {{ t(TEXTS.noFile) }}
      <button type="button" class="small-button" :disabled="template.sending.value" @click="saveTemplate">
        {{ t(TEXTS.template) }}
      </button>
    </p>
    <p v-if="template.problem.value" class="complaint" role="alert">✗ {{ template.problem.value.message }}</p>
  </section>
  <InviteOwners v-if="mayInviteOwners" :community="community" />
  <AskedPart :asked="imports">
    <section v-if="unfinishedImports.length > 0" class="card">
      <h2>{{ t(TEXTS.unfinished) }}</h2>
      <ul class="lines">
        <li v-for="entry in unfinishedImports" :key="entry.id">
          <RouterLink :to="linkTo(`roll/import/${entry.id}`, community)">{{ t(TEXTS.continueReview) }}</RouterLink>
          <small>{{ t(moment(entry.begun_at)) }} {{ t(TEXTS.uploaded) }}</small>
          <button v-if="mayDecide" type="button" class="small-button apart" @click="importToDiscard = entry">
            {{ t(TEXTS.discard) }}
          </button>
        </li>
      </ul>
    </section>
    <p v-else-if="!mayDecide" class="empty">{{ t(TEXTS.noneOpen) }}</p>
  </AskedPart>
  <DiscardDialog
    v-if="importToDiscard"
    :path="{ community, import: importToDiscard.id }"
    @close="importToDiscard = undefined"
    @done="onDiscarded"
  />
</template>
