<script setup lang="ts">
/** Shows the verifier's version. */
import { bilingual, t } from '../../i18n/index.ts';
import { VERSION } from '../version.ts';

const LABEL = bilingual('业票版本：', 'Yepiao version: ');
</script>

<template>
  <p v-if="VERSION" class="hint version">
    {{ t(LABEL) }}{{ VERSION }}
  </p>
</template>
