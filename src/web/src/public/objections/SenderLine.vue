<script setup lang="ts">
/** Shows who is sending a statement, and lets the user change the sender. */
import { nextTick, useTemplateRef } from 'vue';
import { room } from '../../base/figures.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import type { Sender } from './sender.ts';

const { sender } = defineProps<{ sender: Sender }>();
const heading = useTemplateRef<HTMLElement>('heading');

/** Changes the sender and moves the focus, because the pressed button disappears. */
async function choose(id?: string): Promise<void> {
  sender.choose(id);
  await nextTick();
  heading.value?.focus();
}

const TEXTS = {
  fromRoll: bilingual(
    '工作人员能看到您的姓名、房号和名册上的手机号。',
    'Staff see your name, your flat and your number on the roll.',
  ),
  notMe: bilingual('不是我，另外填', 'Not me: enter other details'),
  typedOffline: bilingual('请留下联系方式，方便答复您。', 'Leave your details so that staff can reply.'),
  typed: bilingual(
    '业主填名册上的姓名和手机号，以后在“我家”里能看原话、补充。',
    'If your name and phone number match the roll, you can read and add to this in My Home.',
  ),
};
</script>

<template>
  <div v-if="sender.owner" class="field">
    <b ref="heading" tabindex="-1">
      {{ t(room(sender.owner.unit)) }}
      <span lang="zh-CN">{{ sender.owner.name }}</span>
    </b>
    <p class="hint">{{ t(TEXTS.fromRoll) }}</p>
    <button type="button" class="quiet" @click="choose()">{{ t(TEXTS.notMe) }}</button>
  </div>
  <div v-else-if="sender.isTyping" class="field">
    <p ref="heading" class="hint" tabindex="-1">{{ t(hasPublicAddress() ? TEXTS.typed : TEXTS.typedOffline) }}</p>
    <button v-for="{ id, name } in sender.choices" :key="id" type="button" class="quiet" @click="choose(id)">
      {{ t(bilingual(`我是${name}，不用填`, `Continue as ${name}`)) }}
    </button>
  </div>
</template>
