<script setup lang="ts">
/** The templates to choose from. */
import { say } from '../../base/lang.ts';
import './next-vote.css';
import { TEMPLATES } from './templates.ts';
import { T } from './words.ts';

defineEmits<{ pick: [template: string] }>();
</script>

<template>
  <section class="card">
    <h2>{{ say(T.pick) }}</h2>
    <p class="soft">{{ say(T.pickNote) }}</p>
    <div class="templates">
      <button v-for="(template, key) in TEMPLATES" :key="key" type="button" @click="$emit('pick', key)">
        <strong>{{ say(template.name) }}</strong>
        <small>{{ say(template.use) }}</small>
      </button>
    </div>
  </section>
</template>
