<script setup lang="ts">
/** 委托与帮扶: who votes for an owner or helps one, with the signed papers. */
import { computed, ref, shallowRef } from 'vue';
import { ask, type Schema } from '../../base/asked.ts';
import { area, room } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { deadline } from '../calendar.ts';
import { api, read } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import FolderPart from '../parts/FolderPart.vue';
import ListFrame from '../parts/ListFrame.vue';
import SheetButton from '../parts/SheetButton.vue';
import ReasonDialog from '../roll/ReasonDialog.vue';
import { rolesIn, usePlace } from '../work.ts';
import MandateDialog from './MandateDialog.vue';
import { KINDS, STATES, T, type Kind } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const path = { community, poll };
const asked = ask(() => read(api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path } })));
const page = (query: ListQuery) =>
  read(api.GET('/api/v1/communities/{community}/polls/{poll}/mandates', { params: { path, query } }));
/** Nobody fills in a blank form any more. */
const ENDED = ['closed', 'counted', 'published', 'final', 'filed', 'cancelled'];
const place = usePlace();
const serves = computed(() => rolesIn(place.community.value).some((role) => role === 'teller' || role === 'canvasser'));

const [recording, withdrawing, looked] = [ref<Kind>(), ref(''), shallowRef<Schema<'MandateShown'>>()];
/** Counts the changes, so that the list is read again after each. */
const changes = ref(0);
function close(): void {
  [recording.value, withdrawing.value] = [undefined, ''];
  changes.value += 1;
}
async function withdraw(): Promise<void> {
  await api.DELETE('/api/v1/communities/{community}/polls/{poll}/mandates/{mandate}', {
    params: { path: { ...path, mandate: withdrawing.value } },
  });
}
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <AskedPart v-slot="{ value: own }" :asked="asked">
    <section class="card">
      <ul v-if="serves && ['announced', 'open'].includes(own.state)" class="list">
        <li v-for="({ record, means }, kind) in KINDS" :key="kind">
          <span class="grow">{{ say(means) }}</span>
          <button type="button" class="button" :class="{ main: kind === 'proxy' }" @click="recording = kind">{{
            say(record)
          }}</button>
        </li>
      </ul>
      <p v-else>{{ say(T.when) }}</p>
      <template v-if="!ENDED.includes(own.state)">
        <SheetButton v-bind="path" sheet="proxy_form" :name="say(T.proxyForm)" />
        <SheetButton v-bind="path" sheet="help_form" :name="say(T.helpForm)" />
      </template>
    </section>
    <ListFrame
      :key="changes"
      :page="page"
      :search="say(T.search)"
      :sheet="{ path: `/api/v1/communities/${community}/polls/${poll}/mandates`, name: say(T.heading) }"
    >
      <template #default="{ rows }">
        <ul class="list">
          <li v-for="row in rows" :key="row.id">
            <div class="grow">
              <strong lang="zh-CN">{{ say(room(row.address)) }} {{ row.owner }}</strong>{{ ' '
              }}<small>{{ say(area(row.area)) }}</small>
              <span class="tag apart" :class="{ bad: row.state === 'scan_missing' }">{{ say(STATES[row.state]) }}</span>
              <p>{{ say(KINDS[row.kind as Kind].name) }} · <span lang="zh-CN">{{ row.names }}</span></p>
              <p v-if="row.authority">
                {{ say(T.items) }} {{ row.authority.items.map((item) => item + 1).join(', ') }} ·
                {{ say(row.authority.instructed ? T.instructed : T.free) }} ·
                {{ say(T.until) }} {{ say(deadline(row.authority.until)) }}
              </p>
            </div>
            <button type="button" class="small-button" @click="looked = row">{{ say(T.scans) }}</button>
            <button
              v-if="serves && !['used', 'withdrawn'].includes(row.state)"
              type="button"
              class="small-button"
              @click="withdrawing = row.id"
              >{{
                say(T.withdraw)
              }}</button
            >
          </li>
        </ul>
      </template>
      <template #none><p class="empty">{{ say(T.none) }}</p></template>
    </ListFrame>
    <MandateDialog v-if="recording" :own="own" :kind="recording" @close="close" />
  </AskedPart>
  <DialogFrame v-if="looked" :heading="say(room(looked.address))" @close="looked = undefined">
    <FolderPart
      v-bind="path"
      :folder="looked.folder"
      :name="say(KINDS[looked.kind as Kind].paper)"
      @changed="changes += 1"
    />
  </DialogFrame>
  <ReasonDialog
    v-if="withdrawing"
    :heading="T.withdraw"
    :note="T.withdrawNote"
    :reasons="[{ value: 'withdrawn', name: T.withdraw }]"
    :name="T.withdraw"
    :act="withdraw"
    @close="withdrawing = ''"
    @done="close"
  />
</template>
