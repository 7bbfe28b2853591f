<script setup lang="ts">
/** Confirms a check. WeChat and the system browser do not share cookies, so it says which one to use for voting. */
import { Check, ScanLine } from 'lucide';
import { shallowRef, useTemplateRef } from 'vue';
import { day, room } from '../../figures.ts';
import { useHead } from '../../frame.ts';
import { say } from '../../lang.ts';
import AppIcon from '../../parts/AppIcon.vue';
import type { SignedInOwner } from '../session.ts';
import { useStep } from '../step.ts';
import { findHindrance } from './state.ts';
import { T } from './words.ts';

const { owner } = defineProps<{ owner: SignedInOwner }>();
defineSlots<{ default(): unknown }>();

useStep(shallowRef({ title: T.title, heading: T.done }), useTemplateRef<HTMLElement>('heading'));
useHead(() => ({ title: T.title, isEnd: true }));

const hindrance = findHindrance(owner.check);
const opensBallot = owner.check?.ballots !== undefined && !hindrance;
const sameApp = navigator.userAgent.includes('MicroMessenger') ? T.useWeChat : T.useBrowser;
</script>

<template>
  <div class="task identity id-check">
    <span class="check-badge solid"><AppIcon :icon="Check" /></span>
    <h1 ref="heading" class="centre" tabindex="-1"
      >{{ say(T.done) }}<template v-if="opensBallot"><br />{{ say(T.canVote) }}</template></h1
    >
    <p v-if="hindrance" class="panel warn" role="alert">{{ say(hindrance) }}</p>
    <dl v-if="owner.check" class="card small">
      <dt>{{ say(T.owner) }}</dt>
      <dd lang="zh-CN">{{ owner.name }}</dd>
      <dt>{{ say(T.flat) }}</dt>
      <dd>{{ say(room(owner.unit)) }}</dd>
      <dt>{{ say(T.witness) }}</dt>
      <dd lang="zh-CN">{{ owner.check.witness }}</dd>
      <dt>{{ say(T.validUntil) }}</dt>
      <dd>{{ say(day(owner.check.expires_at)) }}</dd>
    </dl>
    <p v-if="opensBallot" class="note warn"
      ><AppIcon :icon="ScanLine" /><span><b>{{ say(sameApp) }}</b><br />{{ say(T.scanSlip) }}</span></p
    >
    <div class="foot"><slot /></div>
  </div>
</template>
