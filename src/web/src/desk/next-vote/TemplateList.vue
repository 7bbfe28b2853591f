<script setup lang="ts">
/** The templates to choose from. */
import { t } from '../../i18n/index.ts';
import './next-vote.css';
import { TEMPLATES } from './templates.ts';
import { TEXTS } from './words.ts';

defineEmits<{ pick: [template: string] }>();
</script>

<template>
  <section class="card">
    <h2>{{ t(TEXTS.pick) }}</h2>
    <p class="soft">{{ t(TEXTS.pickNote) }}</p>
    <div class="templates">
      <button v-for="(template, key) in TEMPLATES" :key="key" type="button" @click="$emit('pick', key)">
        <strong>{{ t(template.name) }}</strong>
        <small>{{ t(template.use) }}</small>
      </button>
    </div>
  </section>
</template>
