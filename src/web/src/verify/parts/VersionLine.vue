<script setup lang="ts">
/** Shows the verifier's version. */
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { VERSION } from '../version.ts';

const LABEL = said('业票版本：', 'Yepiao version: ');
</script>

<template>
  <p v-if="VERSION" class="hint version">{{ say(LABEL) }}{{ VERSION }}</p>
</template>
