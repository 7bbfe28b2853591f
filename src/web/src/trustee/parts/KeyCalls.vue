<script setup lang="ts">
/**
 * One call with each other member of the joint key: two who agree could both have been given a stranger's certificate
 * for the third.
 */
import { CircleCheck } from 'lucide';
import { computed, reactive, ref } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { confirmCertificates } from '../actions.ts';
import { board, me } from '../state.ts';
import { T } from '../words.ts';
import DigitsForm from './DigitsForm.vue';

const { digest } = defineProps<{ digest: string }>();
const others = computed(
  () => board.value?.trustees.filter(({ member }) => member && member !== me.value?.member) ?? [],
);
/** Members whose digits fitted. */
const ticked = reactive(new Set<number>());
const left = computed(() => others.value.filter(({ member }) => !ticked.has(member)));
const chosen = ref<number>();
const speaker = computed(() => left.value.find(({ member }) => member === chosen.value) ?? left.value[0]);
const agreed = ref<Said>();

function tick(): void {
  if (!speaker.value) return;
  const { member, name } = speaker.value;
  ticked.add(member);
  const { length } = left.value;
  agreed.value = said(
    `和${name}对上了。挂电话以前，请把您的也念给对方。还差 ${length} 位。`,
    `The digits of ${name} fit. Read yours out too before you hang up. Still to ring: ${length}.`,
  );
  if (length === 0) void confirmCertificates(digest);
}
const askToRead = (name: string): Said =>
  said(`请${name}念，您输入听到的数字`, `Let ${name} read, and type the digits that you hear`);
</script>

<template>
  <p>{{ say(T.compareKeys) }}</p>
  <fieldset class="calls">
    <legend>{{ say(T.speaker) }}</legend>
    <template v-for="{ member, name } in others" :key="member">
      <p v-if="ticked.has(member)" class="choice ticked"
        >✓&ensp;<span lang="zh-CN">{{ name }}</span>&ensp;{{ say(T.same) }}</p
      >
      <label v-else class="choice" lang="zh-CN"
        ><input type="radio" name="speaker" :checked="member === speaker?.member" @change="chosen = member" />{{
          name
        }}</label
      >
    </template>
  </fieldset>
  <div role="status"
    ><p v-if="agreed && speaker" class="note good"><AppIcon :icon="CircleCheck" />{{ say(agreed) }}</p></div
  >
  <DigitsForm
    v-if="speaker"
    :digest="digest"
    :own="me?.member ?? 0"
    :speaker="speaker.member"
    :label="askToRead(speaker.name)"
    :action="T.goOn"
    @same="tick"
  />
</template>
