<script setup lang="ts">
/** Import the roll (导入名册): uploads a file and lists unfinished imports. This does not change the roll yet. */
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import { useForm } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { chineseOnly, t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { api, fileBody, readAll, versioned } from '../client.ts';
import { saveSheet } from '../file.ts';
import { linkTo } from '../link.ts';
import FormDialog from '../parts/FormDialog.vue';
import GroupPostButton from '../parts/GroupPostButton.vue';
import { useCommunity } from '../parts/place.ts';
import { loadWork, tasksOf } from '../work.ts';
import FilePicker from './FilePicker.vue';
import { fileNames } from './files.ts';
import './import.css';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const ROUTE = '/api/v1/communities/{community}/roll/imports';

const router = useRouter();
const { overview, isEditor: mayDecide } = useCommunity();
const mayInviteOwners = computed(() => {
  const isRollMissing = tasksOf(overview.value)?.tasks.some(({ kind }) => kind === 'roll_missing');
  return isRollMissing && mayDecide.value && hasPublicAddress() && !overview.value?.rehearsal_of;
});

const invitation = {
  title: chineseOnly('请业主登记'),
  lines: [chineseOnly('小区正在建业主名册。请准备好身份证，以及房产证或购房合同，用手机登记。')],
  path: `/e/${community}#/register`,
};

const imports = useQuery(() => readAll(ROUTE, { path: { community } }));
const unfinishedImports = computed(() => imports.value?.filter((entry) => entry.state === 'open').reverse() ?? []);

const { sending, problem, key, send } = useForm();
const name = ref('');
const upload = (file: File): Promise<void> =>
  send(async () => {
    name.value = file.name;
    const header = key([file.name, file.size, file.lastModified]);
    const { id } = await api.POST(ROUTE, { params: { path: { community }, header }, ...fileBody(file) });
    fileNames.set(id, file.name);
    void loadWork();
    await router.push(linkTo(`roll/import/${id}`, community));
  });

const template = useForm();
const saveTemplate = (): Promise<void> =>
  template.send(() => saveSheet('/api/v1/roll-template', t(TEXTS.templateName)));

const importToDiscard = ref('');

/** Deletes an import, along with its file and all its decisions. */
async function discard(): Promise<void> {
  const path = { community, import: importToDiscard.value };
  const { version } = await versioned.GET(`${ROUTE}/{import}`, { params: { path } });
  await api.DELETE(`${ROUTE}/{import}`, { params: { path, header: { 'If-Match': version } } });
}
async function onDiscarded(): Promise<void> {
  importToDiscard.value = '';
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
  <section v-if="mayInviteOwners" class="card">
    <h2>{{ t(TEXTS.noSheet) }}</h2>
    <p>{{ t(TEXTS.inviteOwners) }}</p>
    <GroupPostButton :post="invitation" />
  </section>
  <AskedPart :asked="imports">
    <section v-if="unfinishedImports.length > 0" class="card">
      <h2>{{ t(TEXTS.unfinished) }}</h2>
      <ul class="lines">
        <li v-for="entry in unfinishedImports" :key="entry.id">
          <RouterLink :to="linkTo(`roll/import/${entry.id}`, community)">{{ t(TEXTS.continueReview) }}</RouterLink>
          <small>{{ t(moment(entry.begun_at)) }} {{ t(TEXTS.uploaded) }}</small>
          <button v-if="mayDecide" type="button" class="small-button apart" @click="importToDiscard = entry.id">
            {{ t(TEXTS.discard) }}
          </button>
        </li>
      </ul>
    </section>
    <p v-else-if="!mayDecide" class="empty">{{ t(TEXTS.noneOpen) }}</p>
  </AskedPart>
  <FormDialog
    v-if="importToDiscard"
    :heading="t(TEXTS.discardTitle)"
    :button="t(TEXTS.discard)"
    danger
    :submit="discard"
    @close="importToDiscard = ''"
    @done="onDiscarded"
  >
    <p class="panel warn">{{ t(TEXTS.discardNote) }}</p>
  </FormDialog>
</template>
