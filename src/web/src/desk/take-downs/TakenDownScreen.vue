<script setup lang="ts">
/**
 * Lists take-downs for supervisors. Operators cannot browse a community's content in the staff console, so they take
 * it down here by pasting its URL.
 */
import { computed, ref, shallowRef } from 'vue';
import type { Page } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import TextField from '../../base/parts/TextField.vue';
import { describeRestoration, describeTakeDown } from '../../base/take-down.ts';
import { day } from '../calendar.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import { isInGroup, rolesIn, usePlace } from '../work.ts';
import OriginalDialog from './OriginalDialog.vue';
import TakeDownButton from './TakeDownButton.vue';
import UndoButton from './UndoButton.vue';
import { nameTakeDown, T, type Subject, type TakeDownItem } from './words.ts';

const { community } = defineProps<{ community: string }>();
const context = usePlace();
const isSupervisor = computed(() => rolesIn(context.community.value).includes('supervisor'));
const loadPage = (cursor: string | undefined): Promise<Page<TakeDownItem>> =>
  read(
    api.GET('/api/v1/communities/{community}/take-downs', {
      params: { path: { community }, query: cursor ? { cursor } : {} },
    }),
  );
const selected = shallowRef<TakeDownItem>();

const SUBJECT_BY_TAB: Readonly<Record<string, Subject>> = { petitions: 'petition', board: 'entry', lists: 'list' };
const address = ref('');
const target = computed(() => {
  const [, linkedCommunity, tab = '', id = ''] = /\/e\/([\w-]+)[^#]*#\/(\w+)\/([\w-]+)/.exec(address.value) ?? [];
  const subject = SUBJECT_BY_TAB[tab];
  return linkedCommunity === community && subject ? { subject, id } : undefined;
});

/** Returns the path of the content's screen. Petitions and issues have no individual screens. */
const findScreen = ({ subject, subject_id: id }: TakeDownItem): string | undefined =>
  ({ entry: `board/${id}`, list: `lists/${id}`, comment: `lists/${id}`, petition: undefined, issue: undefined })[
    subject
  ];

/** Used as a `key`: incrementing it reloads the list. */
const reloadCount = ref(0);
function resetAndReload(): void {
  address.value = '';
  reloadCount.value += 1;
}
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <section class="card">
    <h2>{{ say(T.heading) }}</h2>
    <p class="soft">{{ say(T.intro) }}</p>
    <MoreRows v-if="isSupervisor" :key="reloadCount" :page="loadPage">
      <template #default="{ rows }">
        <ul class="list">
          <li v-for="item in rows" :key="item.id">
            <div class="grow">
              <RouterLink v-if="findScreen(item)" :to="linkTo(findScreen(item) ?? '', community)"
                ><strong>{{ say(nameTakeDown(item)) }}</strong></RouterLink
              >
              <strong v-else>{{ say(nameTakeDown(item)) }}</strong>
              <p
                >{{ say(describeTakeDown(item.mark)) }}
                {{ say(item.erase_at ? T.keptUntil(day(item.erase_at)) : T.noCopy) }}</p
              >
              <p v-if="item.mark.put_back">{{ say(describeRestoration(item.mark.put_back)) }}</p>
            </div>
            <button v-if="item.erase_at" type="button" class="small-button" @click="selected = item">{{
              say(T.readOriginal)
            }}</button>
            <UndoButton :mark="item.mark" @done="resetAndReload" />
          </li>
        </ul>
      </template>
      <template #none><p class="soft">{{ say(T.nothing) }}</p></template>
    </MoreRows>
  </section>
  <FoldPart v-if="!isInGroup(context.community.value)" :title="say(T.byLink)" :open="!isSupervisor">
    <TextField
      v-model="address"
      :label="say(T.address)"
      :hint="say(T.byLinkHint)"
      :most="500"
      :wrong="address && !target ? say(T.unknownAddress) : ''"
    />
    <TakeDownButton
      v-if="target"
      :id="target.id"
      :subject="target.subject"
      :has-files="target.subject !== 'petition'"
      @done="resetAndReload"
    />
  </FoldPart>
  <OriginalDialog
    v-if="selected"
    :community="community"
    :subject="selected.subject"
    :mark="selected.mark"
    @close="selected = undefined"
  />
</template>
