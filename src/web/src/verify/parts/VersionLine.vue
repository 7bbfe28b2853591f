<script setup lang="ts">
/** Names the version that checks. */
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { VERSION } from '../version.ts';

const LABEL = said('业票版本：', 'Yepiao version: ');
</script>

<template>
  <p v-if="VERSION" class="hint version">{{ say(LABEL) }}{{ VERSION }}</p>
</template>
