<script setup lang="ts">
/** The layout of the sign-in and invitation screens. */
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import BrandMark from '../../base/parts/BrandMark.vue';
import ReadingSwitches from '../frame/ReadingSwitches.vue';
import { session } from '../session.ts';
import { W } from '../words.ts';

defineEmits<{ leave: [] }>();
const SIGN_OUT = said('退出', 'Sign out');
</script>

<template>
  <main class="entry">
    <div class="row">
      <BrandMark :subtitle="say(W.desk)" />
      <div class="tools">
        <ReadingSwitches />
        <button v-if="session.state === 'in'" type="button" class="tool" @click="$emit('leave')">{{
          say(SIGN_OUT)
        }}</button>
      </div>
    </div>
    <slot />
  </main>
</template>
