<script setup lang="ts">
/** A searchable list of the user's communities, for when there are too many to fit in the menu. */
import { ref } from 'vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { t } from '../../i18n/index.ts';
import { choosePlace } from '../work.ts';
import FindForm from './FindForm.vue';
import { findCommunities } from './offices.ts';
import { TEXTS } from './words.ts';

const searchText = ref('');
const loadPage = (cursor: string | undefined) => findCommunities(searchText.value, cursor);
</script>

<template>
  <h1>{{ t(TEXTS.findCommunity) }}</h1>
  <section class="card">
    <FindForm v-model="searchText" />
    <MoreRows :key="searchText" :page="loadPage">
      <template #default="{ rows }">
        <ul class="list">
          <li v-for="{ id, name, address } in rows" :key="id" lang="zh-CN">
            <div class="grow">
              <RouterLink to="/" @click="choosePlace(id)">{{ name }}</RouterLink>
              <p>{{ address }}</p>
            </div>
          </li>
        </ul>
      </template>
      <template #none><p class="empty">{{ t(TEXTS.noMatch) }}</p></template>
    </MoreRows>
  </section>
</template>
