<script setup lang="ts">
/** Stands in for a screen or a card whose code did not come. A browser asks for it again only with the whole page. */
import { say } from '../../base/lang.ts';
import { W } from '../words.ts';

defineOptions({ inheritAttrs: false });

function reload(): void {
  location.reload();
}
</script>

<template>
  <div class="panel bad" role="alert">
    <p>{{ say(W.failed) }}</p>
    <button type="button" class="button" @click="reload">{{ say(W.reload) }}</button>
  </div>
</template>
