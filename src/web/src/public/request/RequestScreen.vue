<script setup lang="ts">
/** Requests a new slip or a paper ballot, and links to the options for owners who are away. */
import { MapPin } from 'lucide';
import GoRow from '../../base/parts/GoRow.vue';
import RequestForm from '../../base/requests/RequestForm.vue';
import { bilingual } from '../../i18n/index.ts';
import type { Poll } from '../poll.ts';

defineProps<{ poll: Poll }>();
const AWAY = bilingual('人在外地：邮寄或委托', 'Away? Vote by post or proxy');
</script>

<template>
  <div class="card lines">
    <GoRow :icon="MapPin" :label="AWAY" :href="`/e/${poll.community}#/away/${poll.id}`" />
  </div>
  <RequestForm :poll="poll" :ways="poll.paper_only ? ['paper'] : ['slip', 'paper']" />
</template>
