<script setup lang="ts">
/** 备案: print, sign, upload, take one file to the office, and note its answer. */
import { computed, ref } from 'vue';
import { ask, type Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import { hasShares } from '../../base/money.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { deadline } from '../calendar.ts';
import { api, download, read } from '../client.ts';
import ShareButtons from '../extent/ShareButtons.vue';
import { T as EXTENT } from '../extent/words.ts';
import { saveBytes } from '../file.ts';
import { linkTo } from '../link.ts';
import FolderPart from '../parts/FolderPart.vue';
import SheetButton from '../parts/SheetButton.vue';
import { WARNING_PLACES } from '../road/warnings.ts';
import { isInGroup, usePlace } from '../work.ts';
import MinutesDialog from './MinutesDialog.vue';
import OfficePart from './OfficePart.vue';
import { CHECKLIST_SHEETS, SHEETS, T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const path = { community, poll };
/** The screen on which each gap is closed. */
const REMEDIES: Readonly<Record<string, string>> = { not_final: '', result_not_posted: 'notices', objections: 'objections', boxes: 'count' };
const remedyOf = (key: string): string | undefined => REMEDIES[key] ?? (WARNING_PLACES[key] === 'filing' ? undefined : WARNING_PLACES[key]);
const asked = ask(async () => {
  const [own, filing] = await Promise.all([
    read(api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path } })),
    read(api.GET('/api/v1/communities/{community}/polls/{poll}/filing', { params: { path } })),
  ]);
  const missing = [...filing.checklist, ...filing.gaps].filter((line) => line.missing).length;
  return {
    own,
    filing,
    missing,
    counted: ['counted', 'published', 'final', 'filed'].includes(own.state),
    until: own.periods.find(({ period }) => period === 'filing')?.ends,
  };
});
const place = usePlace();
const acts = computed(() => isInGroup(place.community.value));

const listSheets = ({ items }: Schema<'Poll'>) =>
  (Object.keys(SHEETS) as (keyof typeof SHEETS)[]).filter((sheet) => sheet !== 'members' || items.some(({ type }) => type === 'committee'));

const writing = ref(false);
const { sending, problem, send } = useForm();
const save = (): Promise<void> => send(async () => saveBytes(await download(`/api/v1/communities/${community}/polls/${poll}/filing/bundle`), say(T.fileName)));
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <AskedPart v-slot="{ value: { own, filing, missing, counted, until } }" :asked="asked">
    <p
      ><span lang="zh-CN">{{ own.title }}</span>{{ own.extent ? say(EXTENT.only(own.extent)) : '' }}
      <strong v-if="until && own.state !== 'filed'">{{ say(T.until) }}{{ say(deadline(until)) }}</strong></p
    >
    <p v-if="!counted" class="panel">{{ say(T.when) }}</p>
    <div v-else-if="filing.gaps.length + filing.warnings.length > 0" class="panel warn">
      <p v-for="gap in [...filing.gaps, ...filing.warnings]" :key="gap.en"
        >{{ say(gap) }}
        <RouterLink v-if="remedyOf(gap.key) !== undefined" :to="linkTo(remedyOf(gap.key) ?? '', community, poll)">{{ say(T.remedy) }}</RouterLink></p
      >
    </div>
    <section class="card">
      <h2>{{ say(T.print) }}</h2>
      <p v-if="filing.warnings.some(({ key }) => key === 'officers_missing')">{{ say(T.officers) }}</p>
      <p class="actions">
        <button v-if="acts" type="button" class="button" :class="{ main: !filing.minutes.host }" @click="writing = true">{{ say(T.minutes) }}</button>
        <template v-if="counted">
          <SheetButton v-for="sheet in listSheets(own)" :key="sheet" v-bind="path" :sheet="sheet" :name="say(SHEETS[sheet])" />
          <SheetButton
            v-for="{ sheet, name } in filing.checklist.flatMap(({ key }) => CHECKLIST_SHEETS[key] ?? [])"
            :key="sheet"
            v-bind="path"
            :sheet="sheet"
            :name="say(name)"
          />
        </template>
      </p>
      <ShareButtons v-if="counted && own.items.some(hasShares)" v-bind="path" />
    </section>
    <section class="card">
      <h2>{{ say(T.upload) }}</h2>
      <p class="hint">{{ say(T.uploadHint) }}</p>
      <ol class="checklist">
        <li v-for="line in filing.checklist" :key="line.key">
          <strong>{{ say(line) }}</strong>
          <FolderPart v-bind="path" :folder="line.key" :name="say(line)" @changed="asked.again()" />
        </li>
      </ol>
    </section>
    <section class="card">
      <h2>{{ say(T.bundle) }}</h2>
      <p v-if="counted" role="status"
        ><strong :class="{ 'is-good': missing + filing.warnings.length === 0 }">{{
          say(missing > 0 ? T.lacks(missing) : filing.warnings.length > 0 ? T.completeButWarned : T.complete)
        }}</strong> {{ say(T.personal) }}</p
      >
      <p class="actions">
        <button type="button" class="button main" :disabled="sending || !counted" @click="save">{{ say(T.download) }}</button>
        <SheetButton v-bind="path" sheet="checklist" :name="say(T.checklist)" />
      </p>
      <p v-if="problem" class="panel bad" role="alert">{{ problem.message }}</p>
    </section>
    <OfficePart v-bind="path" :state="own.state" :dealings="filing.dealings" :acts="acts" :warnings="filing.warnings.length" @changed="asked.again()" />
    <MinutesDialog v-if="writing" v-bind="path" :minutes="filing.minutes" @close="writing = false" @changed="asked.again()" />
  </AskedPart>
</template>
