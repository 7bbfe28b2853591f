<script setup lang="ts">
/** The property company's only screen. It lists the issues assigned to the company in each community that it serves. */
import { t } from '../../i18n/index.ts';
import { session } from '../session.ts';
import IssueQueue from './IssueQueue.vue';
import { TEXTS } from './words.ts';
</script>

<template>
  <section v-for="{ community, name } in session.me?.company_of" :key="community" class="card">
    <header>
      <h2>{{ t(TEXTS.companyHeading) }}</h2>
      <p lang="zh-CN">{{ name }}</p>
    </header>
    <IssueQueue :community="community" is-company />
  </section>
</template>
