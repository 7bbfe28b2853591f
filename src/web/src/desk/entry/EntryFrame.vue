<script setup lang="ts">
/** The layout of the sign-in and invitation screens. */
import BrandMark from '../../base/parts/BrandMark.vue';
import { bilingual, t } from '../../i18n/index.ts';
import ReadingSwitches from '../frame/ReadingSwitches.vue';
import { session } from '../session.ts';
import { DESK_TEXTS } from '../words.ts';

defineEmits<{ leave: [] }>();
const SIGN_OUT = bilingual('退出', 'Sign out');
</script>

<template>
  <main class="entry">
    <div class="row">
      <BrandMark :subtitle="t(DESK_TEXTS.desk)" />
      <div class="tools">
        <ReadingSwitches />
        <button v-if="session.state === 'in'" type="button" class="tool" @click="$emit('leave')">
          {{ t(SIGN_OUT) }}
        </button>
      </div>
    </div>
    <slot />
  </main>
</template>
