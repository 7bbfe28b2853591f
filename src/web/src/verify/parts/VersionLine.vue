<script setup lang="ts">
/** Names the version that checks. The program writes it into the page's head (`src/api/render/pages.rs`); a page straight from the build has none. */
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';

const version = document.querySelector<HTMLMetaElement>('meta[name=generator]')?.content.replace(/^yepiao ?/, '');
const LABEL = said('业票版本：', 'Yepiao version: ');
</script>

<template>
  <p v-if="version" class="hint version">{{ say(LABEL) }}{{ version }}</p>
</template>
