<script setup lang="ts">
/** Says why this phone can no longer vote with a registration. */
import { Smartphone, TriangleAlert } from 'lucide';
import { computed } from 'vue';
import { describeCheckState } from '../../base/identity/check/state.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t } from '../../i18n/index.ts';
import FocusedHeading from '../parts/FocusedHeading.vue';
import OwnerLine from './OwnerLine.vue';
import type { Registration, Registry } from './registry.ts';
import { TEXTS as SHARED_TEXTS } from './words.ts';

const { registration } = defineProps<{ registry: Registry; registration: Registration }>();
defineEmits<{ restart: [] }>();

const TEXTS = {
  moved: bilingual('登记已经换到别处', 'This registration has moved'),
  ended: bilingual('这份登记失效了', 'This registration has ended'),
  howMoved: bilingual(
    '有人在另一部手机或另一个浏览器上，扫了回执，填了纸条上的数字。',
    'Someone opened its receipt on another phone or browser, and entered the digits from the note.',
  ),
  warning: bilingual(
    '您不知道这件事的话，请重新登记，并马上告诉居委会或街道。',
    'If you did not expect this, register again and tell the residents’ committee or the subdistrict office now.',
  ),
};

const hasMoved = computed(() => registration.enrolment.stage === 'moved');
const lastCheck = computed(() => registration.enrolment.own?.checks[0]);
</script>

<template>
  <div>
    <div class="sent-mark lamp"><AppIcon :icon="hasMoved ? Smartphone : TriangleAlert" /></div>
    <FocusedHeading class="centre">{{ t(hasMoved ? TEXTS.moved : TEXTS.ended) }}</FocusedHeading>
    <OwnerLine class="centre" :registration="registration" />
    <p v-if="hasMoved">{{ t(TEXTS.howMoved) }}</p>
    <p v-else-if="lastCheck" class="centre">{{ t(describeCheckState(lastCheck)) }}</p>
    <p v-if="lastCheck?.state !== 'expired'" class="panel warn small">{{ t(TEXTS.warning) }}</p>
    <slot />
    <div class="foot">
      <button type="button" class="button main" @click="$emit('restart')">{{ t(SHARED_TEXTS.again) }}</button>
    </div>
  </div>
</template>
