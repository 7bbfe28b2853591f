<script setup lang="ts">
/** The way to raise an issue, on the estate's first screen: a leak is why most owners scan the code. */
import { ChevronRight, Wrench } from 'lucide';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { T } from './words.ts';

defineOptions({ inheritAttrs: false });
</script>

<template>
  <div class="card lines">
    <a class="go" href="#/issues/new"><AppIcon :icon="Wrench" /><b class="grow">{{ say(T.report) }}</b><AppIcon :icon="ChevronRight" /></a>
  </div>
</template>
