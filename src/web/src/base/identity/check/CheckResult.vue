<script setup lang="ts">
/** Confirms a check. WeChat and the system browser do not share cookies, so it says which one to use for voting. */
import { Check, ScanLine } from 'lucide';
import { shallowRef, useTemplateRef } from 'vue';
import { t } from '../../../i18n/index.ts';
import { day, room } from '../../figures.ts';
import { useHead } from '../../frame.ts';
import AppIcon from '../../parts/AppIcon.vue';
import type { SignedInOwner } from '../session.ts';
import { useStep } from '../step.ts';
import { findHindrance } from './state.ts';
import { TEXTS } from './words.ts';

const { owner } = defineProps<{ owner: SignedInOwner }>();
defineSlots<{ default(): unknown }>();

useStep(shallowRef({ title: TEXTS.title, heading: TEXTS.done }), useTemplateRef<HTMLElement>('heading'));
useHead(() => ({ title: TEXTS.title, isEnd: true }));

const hindrance = findHindrance(owner.check);
const opensBallot = owner.check?.ballots !== undefined && !hindrance;
const sameApp = navigator.userAgent.includes('MicroMessenger') ? TEXTS.useWeChat : TEXTS.useBrowser;
</script>

<template>
  <div class="task identity id-check">
    <span class="check-badge solid"><AppIcon :icon="Check" /></span>
    <h1 ref="heading" class="centre" tabindex="-1">
      {{ t(TEXTS.done) }}<template v-if="opensBallot">
        <br />{{ t(TEXTS.canVote) }}
      </template>
    </h1>
    <p v-if="hindrance" class="panel warn" role="alert">{{ t(hindrance) }}</p>
    <dl v-if="owner.check" class="card small">
      <dt>{{ t(TEXTS.owner) }}</dt>
      <dd lang="zh-CN">{{ owner.name }}</dd>
      <dt>{{ t(TEXTS.flat) }}</dt>
      <dd>{{ t(room(owner.unit)) }}</dd>
      <dt>{{ t(TEXTS.witness) }}</dt>
      <dd lang="zh-CN">{{ owner.check.witness }}</dd>
      <dt>{{ t(TEXTS.validUntil) }}</dt>
      <dd>{{ t(day(owner.check.expires_at)) }}</dd>
    </dl>
    <p v-if="opensBallot" class="note warn">
      <AppIcon :icon="ScanLine" />
      <span>
        <b>{{ t(sameApp) }}</b>
        <br />{{ t(TEXTS.scanSlip) }}
      </span>
    </p>
    <div class="foot"><slot /></div>
  </div>
</template>
