<script setup lang="ts">
/** A button that restores the choices cleared by the last tap. */
import { t } from '../../i18n/index.ts';
import { restore } from '../choosing.ts';
import { state } from '../voting.ts';
import { W as VOTE_TEXTS } from '../words.ts';
</script>

<template>
  <button v-if="state.lost" type="button" class="button" @click="restore">{{ t(VOTE_TEXTS.restore) }}</button>
</template>
