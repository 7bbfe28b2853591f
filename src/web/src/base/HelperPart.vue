<script setup lang="ts">
/** The person who helps voters: telephone and place. Empty if the preparatory group has published none, and once the result is final: it may have handed over by then. */
import { computed } from 'vue';
import type { components } from '../api/types.ts';
import { said } from '../audit/said.ts';
import { lang, say } from './lang.ts';

const { poll } = defineProps<{ poll: { readonly state: string; readonly never_began?: boolean; readonly contact?: components['schemas']['PollContact'] | undefined } | undefined }>();
const contact = computed(() => (poll?.state === 'final' || poll?.state === 'filed' ? undefined : poll?.contact));
const dialled = computed(() => contact.value?.phone.replace(/[^+\d]/g, ''));
const boxes = computed(() => (poll?.state === 'cancelled' || poll?.never_began ? '' : contact.value?.boxes?.join(lang.value === 'zh' ? '、' : ', ')));
const W = {
  helper: said('找谁帮忙：', 'Contact: '),
  call: said('打电话', 'Call'),
  place: said('地点：', 'Place: '),
  hours: said('时间：', 'Hours: '),
  boxes: said('投票箱：', 'Ballot boxes: '),
};
</script>

<template>
  <section v-if="contact" class="panel helper" :aria-label="say(W.helper)">
    <p>{{ say(W.helper) }}<strong lang="zh-CN">{{ contact.name }}</strong></p>
    <a class="button" :href="`tel:${dialled}`">{{ say(W.call) }} {{ contact.phone }}</a>
    <p lang="zh-CN">{{ say(W.place) }}{{ contact.place }}<template v-if="contact.hours"><br />{{ say(W.hours) }}{{ contact.hours }}</template><template v-if="boxes"><br />{{ say(W.boxes) }}{{ boxes }}</template></p>
  </section>
</template>
