<script setup lang="ts">
/** A button that restores the choices cleared by the last tap. */
import { say } from '../../base/lang.ts';
import { restore } from '../choosing.ts';
import { state } from '../voting.ts';
import { W } from '../words.ts';
</script>

<template>
  <button v-if="state.lost" type="button" class="button" @click="restore">{{ say(W.restore) }}</button>
</template>
