<script setup lang="ts">
/** 导入名册: takes the file, and lists the imports that are not finished. Nothing changes the roll yet. */
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import { ask, type RowOf } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import { saveSheet } from '../file.ts';
import { linkTo } from '../link.ts';
import { readWhole } from '../whole.ts';
import { isInGroup, loadWork, usePlace } from '../work.ts';
import DiscardDialog from './DiscardDialog.vue';
import FilePicker from './FilePicker.vue';
import { fileNames, sendRoll } from './files.ts';
import './import.css';
import { T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const router = useRouter();
const place = usePlace();
const decides = computed(() => isInGroup(place.community.value));

const imports = ask(() =>
  readWhole((cursor) =>
    read(
      api.GET('/api/v1/communities/{community}/roll/imports', {
        params: { path: { community }, query: { limit: 200, ...(cursor !== undefined && { cursor }) } },
      }),
    ),
  ),
);
const open = computed(() => imports.value?.filter((own) => own.state === 'open').reverse() ?? []);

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
const saveTemplate = (): Promise<void> => template.send(() => saveSheet('/api/v1/roll-template', say(T.templateName)));

const discarded = ref<RowOf<'/api/v1/communities/{community}/roll/imports'>>();
async function gone(): Promise<void> {
  discarded.value = undefined;
  await Promise.all([imports.again(), loadWork()]);
}
</script>

<template>
  <h1 class="unseen">{{ say(T.upload) }}</h1>
  <section v-if="decides" class="card">
    <header
      ><h2>{{ say(T.uploadFile) }}</h2><p>{{ say(T.uploadNote) }}</p></header
    >
    <FilePicker :label="say(T.choose)" :waits="sending" @pick="upload">
      <p class="hint">{{ say(T.formats) }}</p>
      <p v-if="sending" role="status">{{ say(T.reading) }} <span lang="zh-CN">{{ name }}</span></p>
    </FilePicker>
    <div v-if="problem" class="panel bad" role="alert" tabindex="-1">
      <p><strong lang="zh-CN">{{ name }}</strong></p>
      <p>✗ {{ problem.message }}</p>
    </div>
    <p>
      {{ say(T.noFile) }}
      <button type="button" class="small-button" :disabled="template.sending.value" @click="saveTemplate">{{
        say(T.template)
      }}</button>
    </p>
    <p v-if="template.problem.value" class="complaint" role="alert">✗ {{ template.problem.value.message }}</p>
  </section>
  <AskedPart :asked="imports">
    <section v-if="open.length > 0" class="card">
      <h2>{{ say(T.unfinished) }}</h2>
      <ul class="lines">
        <li v-for="own in open" :key="own.id">
          <RouterLink :to="linkTo(`roll/import/${own.id}`, community)">{{ say(T.goOn) }}</RouterLink>
          <small>{{ say(moment(own.begun_at)) }} {{ say(T.begun) }}</small>
          <button v-if="decides" type="button" class="small-button apart" @click="discarded = own">{{
            say(T.discard)
          }}</button>
        </li>
      </ul>
    </section>
    <p v-else-if="!decides" class="empty">{{ say(T.noneOpen) }}</p>
  </AskedPart>
  <DiscardDialog
    v-if="discarded"
    :path="{ community, import: discarded.id }"
    @close="discarded = undefined"
    @done="gone"
  />
</template>
