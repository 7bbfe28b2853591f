<script setup lang="ts">
/** Lets a community that has no spreadsheet start its roll from registrations. */
import { chineseOnly, t } from '../../i18n/index.ts';
import GroupPostButton from '../parts/GroupPostButton.vue';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();

const invitation = {
  title: chineseOnly('请业主登记'),
  lines: [chineseOnly('小区正在建业主名册。请准备好身份证，以及房产证或购房合同，用手机登记。')],
  path: `/e/${community}#/register`,
};
</script>

<template>
  <section class="card">
    <h2>{{ t(TEXTS.noSheet) }}</h2>
    <p>{{ t(TEXTS.inviteOwners) }}</p>
    <GroupPostButton :post="invitation" />
  </section>
</template>
