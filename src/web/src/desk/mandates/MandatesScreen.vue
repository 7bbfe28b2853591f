<script setup lang="ts">
/** Lists the proxies, guardians and helpers of owners (委托与帮扶), with their signed forms. */
import { computed, ref, shallowRef } from 'vue';
import { area, room } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { deadline } from '../calendar.ts';
import { api } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import FolderPart from '../parts/FolderPart.vue';
import ListFrame from '../parts/ListFrame.vue';
import { useCommunity } from '../parts/place.ts';
import SheetButton from '../parts/SheetButton.vue';
import ReasonDialog from '../roll/ReasonDialog.vue';
import MandateDialog from './MandateDialog.vue';
import { KINDS, STATES, TEXTS, type Kind } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const path = { community, poll };
const pollQuery = useQuery(() => api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path } }));
const loadPage = (query: ListQuery) =>
  api.GET('/api/v1/communities/{community}/polls/{poll}/mandates', { params: { path, query } });
/** The poll states in which blank forms are no longer needed. */
const ENDED_STATES = ['closed', 'counted', 'published', 'final', 'filed', 'cancelled'];
const { hasRole } = useCommunity();
const canRecord = computed(() => hasRole('teller', 'canvasser'));

const kindToRecord = ref<Kind>();
const idToWithdraw = ref('');
const viewedMandate = shallowRef<Schema<'MandateShown'>>();
/** Used as the list's `key`, so that it reloads after each change. */
const refreshCount = ref(0);

function close(): void {
  kindToRecord.value = undefined;
  idToWithdraw.value = '';
  refreshCount.value += 1;
}

async function withdraw(): Promise<void> {
  await api.DELETE('/api/v1/communities/{community}/polls/{poll}/mandates/{mandate}', {
    params: { path: { ...path, mandate: idToWithdraw.value } },
  });
}
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <AskedPart v-slot="{ value: pollDetails }" :asked="pollQuery">
    <section class="card">
      <ul v-if="canRecord && ['announced', 'open'].includes(pollDetails.state)" class="list">
        <li v-for="({ record, means }, kind) in KINDS" :key="kind">
          <span class="grow">{{ t(means) }}</span>
          <button type="button" class="button" :class="{ main: kind === 'proxy' }" @click="kindToRecord = kind">
            {{ t(record) }}
          </button>
        </li>
      </ul>
      <p v-else>{{ t(TEXTS.when) }}</p>
      <template v-if="!ENDED_STATES.includes(pollDetails.state)">
        <SheetButton v-bind="path" sheet="proxy_form" :name="t(TEXTS.proxyForm)" />
        <SheetButton v-bind="path" sheet="help_form" :name="t(TEXTS.helpForm)" />
      </template>
    </section>
    <ListFrame
      v-slot="{ rows }"
      :key="refreshCount"
      :page="loadPage"
      :search="t(TEXTS.search)"
      :sheet="{ path: `/api/v1/communities/${community}/polls/${poll}/mandates`, name: t(TEXTS.heading) }"
      :empty="TEXTS.none"
    >
      <ul class="list">
        <li v-for="row in rows" :key="row.id">
          <div class="grow">
            <strong lang="zh-CN">{{ t(room(row.address)) }} {{ row.owner }}</strong>
            {{ ' ' }}
            <small>{{ t(area(row.area)) }}</small>
            <span class="tag apart" :class="{ bad: row.state === 'scan_missing' }">{{ t(STATES[row.state]) }}</span>
            <p>{{ t(KINDS[row.kind as Kind].name) }} · <span lang="zh-CN">{{ row.names }}</span></p>
            <p v-if="row.authority">
              {{ t(TEXTS.items) }}
              {{ row.authority.items.map((item) => item + 1).join(', ') }} ·
              {{ t(row.authority.instructed ? TEXTS.instructed : TEXTS.free) }} ·
              {{ t(TEXTS.until) }}
              {{ t(deadline(row.authority.until)) }}
            </p>
          </div>
          <button type="button" class="small-button" @click="viewedMandate = row">{{ t(TEXTS.scans) }}</button>
          <button
            v-if="canRecord && !['used', 'withdrawn'].includes(row.state)"
            type="button"
            class="small-button"
            @click="idToWithdraw = row.id"
          >
            {{ t(TEXTS.withdraw) }}
          </button>
        </li>
      </ul>
    </ListFrame>
    <MandateDialog v-if="kindToRecord" :own="pollDetails" :kind="kindToRecord" @close="close" />
  </AskedPart>
  <DialogFrame v-if="viewedMandate" :heading="t(room(viewedMandate.address))" @close="viewedMandate = undefined">
    <FolderPart
      v-bind="path"
      :folder="viewedMandate.folder"
      :name="t(KINDS[viewedMandate.kind as Kind].paper)"
      @changed="refreshCount += 1"
    />
  </DialogFrame>
  <ReasonDialog
    v-if="idToWithdraw"
    :heading="TEXTS.withdraw"
    :note="TEXTS.withdrawNote"
    :reasons="[{ value: 'withdrawn', name: TEXTS.withdraw }]"
    :name="TEXTS.withdraw"
    :act="withdraw"
    @close="idToWithdraw = ''"
    @done="close"
  />
</template>
