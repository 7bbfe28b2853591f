<script setup lang="ts">
/** Asks which owner is using the phone, when it remembers several family members. */
import { UserPlus } from 'lucide';
import { shallowRef, useTemplateRef } from 'vue';
import { bilingual, t } from '../../i18n/index.ts';
import { room } from '../figures.ts';
import GoRow from '../parts/GoRow.vue';
import type { SignedInOwner } from './session.ts';
import { useStep } from './step.ts';

defineProps<{ owners: readonly SignedInOwner[] }>();
defineEmits<{ choose: [id: string]; add: [] }>();

const HEADING = bilingual('您是哪一位？', 'Who are you?');
const SOMEBODY_ELSE = bilingual('另一位业主', 'Another owner');
useStep(shallowRef({ heading: HEADING }), useTemplateRef<HTMLElement>('title'));
</script>

<template>
  <div class="identity">
    <h1 ref="title" tabindex="-1">{{ t(HEADING) }}</h1>
    <slot />
    <div class="card lines">
      <GoRow v-for="owner in owners" :key="owner.id" @click="$emit('choose', owner.id)">
        <span class="grow">
          <b lang="zh-CN">{{ owner.name }}</b>
          <br />
          <span class="small soft">{{ t(room(owner.unit)) }}</span>
        </span>
      </GoRow>
      <GoRow :icon="UserPlus" :label="SOMEBODY_ELSE" @click="$emit('add')" />
    </div>
  </div>
</template>
