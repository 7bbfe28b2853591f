<script setup lang="ts">
/** Helps the staff announce a list: a message for WeChat, a QR code, and printouts. */
import { computed } from 'vue';
import { say } from '../../base/lang.ts';
import QrCode from '../../base/QrCode.vue';
import CopyButton from '../parts/CopyButton.vue';
import { usePlace } from '../work.ts';
import type { ListPath, NamedList } from './list.ts';
import PrintButton from './PrintButton.vue';
import { T, writeMessage } from './words.ts';

const { path, list } = defineProps<{ path: ListPath; list: NamedList; isNextStep?: boolean }>();
const { community } = usePlace();
const link = `${location.origin}/e/${path.community}#/lists/${path.list}`;
const message = computed(() => writeMessage(list, community.value?.name ?? '', link));
</script>

<template>
  <section class="card">
    <h2>{{ say(T.announceHeading) }}</h2>
    <p v-if="community?.rehearsal_of" class="panel warn">{{ say(T.rehearsalNote) }}</p>
    <div class="once">
      <div class="field">
        <p v-if="list.state !== 'closed'" class="hint">{{ say(T.announceHint) }}</p>
        <textarea :value="message" rows="6" readonly lang="zh-CN" :aria-label="say(T.message)" />
        <p class="list-share">
          <CopyButton class="button" :class="{ main: isNextStep }" :text="message">{{ say(T.copyMessage) }}</CopyButton>
          <PrintButton v-if="list.state !== 'closed'" :path="path" sheet="notice" :label="say(T.printNotice)" :title="list.title" />
          <PrintButton v-if="list.state !== 'closed'" :path="path" sheet="form" :label="say(T.printForm)" :title="list.title" />
          <a class="button" :href="link" target="_blank" rel="noopener">{{ say(T.openPage) }}</a>
        </p>
      </div>
      <figure><QrCode :text="link" :label="say(T.qrCode)" /></figure>
    </div>
  </section>
</template>
