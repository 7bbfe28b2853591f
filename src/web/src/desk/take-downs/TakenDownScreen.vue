<script setup lang="ts">
/**
 * Lists take-downs for supervisors. Operators cannot browse a community's content in the staff console, so they take
 * it down here by pasting its URL.
 */
import { computed, ref, shallowRef } from 'vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Page } from '../../base/query.ts';
import { describeRestoration, describeTakeDown } from '../../base/take-down.ts';
import { t } from '../../i18n/index.ts';
import { day } from '../calendar.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import { usePlace } from '../work.ts';
import OriginalDialog from './OriginalDialog.vue';
import TakeDownButton from './TakeDownButton.vue';
import UndoButton from './UndoButton.vue';
import { nameTakeDown, TEXTS, type Subject, type TakeDownItem } from './words.ts';

const { community } = defineProps<{ community: string }>();
const { roles, isInGroup } = usePlace();
const isSupervisor = computed(() => roles.value.includes('supervisor'));
const loadPage = (cursor: string | undefined): Promise<Page<TakeDownItem>> =>
  api.GET('/api/v1/communities/{community}/take-downs', {
    params: { path: { community }, query: cursor ? { cursor } : {} },
  });
const selected = shallowRef<TakeDownItem>();

const SUBJECT_BY_TAB: Readonly<Record<string, Subject>> = { petitions: 'petition', board: 'entry', lists: 'list' };
const address = ref('');
const target = computed(() => {
  const [, linkedCommunity, tab = '', id = ''] = /\/e\/([\w-]+)[^#]*#\/(\w+)\/([\w-]+)/.exec(address.value) ?? [];
  const subject = SUBJECT_BY_TAB[tab];
  return linkedCommunity === community && subject ? { subject, id } : undefined;
});

/** Returns the path of the content's screen. Petitions and issues have no individual screens. */
function findScreen({ subject, subject_id: id }: TakeDownItem): string | undefined {
  if (subject === 'entry') return `board/${id}`;
  return subject === 'list' || subject === 'comment' ? `lists/${id}` : undefined;
}

/** Used as a `key`: incrementing it reloads the list. */
const reloadCount = ref(0);
function resetAndReload(): void {
  address.value = '';
  reloadCount.value += 1;
}
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <section class="card">
    <h2>{{ t(TEXTS.heading) }}</h2>
    <p class="soft">{{ t(TEXTS.intro) }}</p>
    <MoreRows v-if="isSupervisor" :key="reloadCount" :page="loadPage">
      <template #default="{ rows }">
        <ul class="list">
          <li v-for="item in rows" :key="item.id">
            <div class="grow">
              <RouterLink v-if="findScreen(item)" :to="linkTo(findScreen(item) ?? '', community)">
                <strong>{{ t(nameTakeDown(item)) }}</strong>
              </RouterLink>
              <strong v-else>{{ t(nameTakeDown(item)) }}</strong>
              <p>
                {{ t(describeTakeDown(item.mark)) }}
                {{ t(item.erase_at ? TEXTS.keptUntil(day(item.erase_at)) : TEXTS.noCopy) }}
              </p>
              <p v-if="item.mark.put_back">{{ t(describeRestoration(item.mark.put_back)) }}</p>
            </div>
            <button v-if="item.erase_at" type="button" class="small-button" @click="selected = item">
              {{ t(TEXTS.readOriginal) }}
            </button>
            <UndoButton :mark="item.mark" @done="resetAndReload" />
          </li>
        </ul>
      </template>
      <template #none><p class="soft">{{ t(TEXTS.nothing) }}</p></template>
    </MoreRows>
  </section>
  <FoldPart v-if="!isInGroup" :title="t(TEXTS.byLink)" :open="!isSupervisor">
    <TextField
      v-model="address"
      :label="t(TEXTS.address)"
      :hint="t(TEXTS.byLinkHint)"
      :most="500"
      :wrong="address && !target ? t(TEXTS.unknownAddress) : ''"
    />
    <TakeDownButton
      v-if="target"
      :id="target.id"
      :key="`${target.subject}/${target.id}`"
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
