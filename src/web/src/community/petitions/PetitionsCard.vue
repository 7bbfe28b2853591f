<script setup lang="ts">
/** Lists the petitions that were handed in, with a link to open a new one. */
import { fetchJson } from '../../base/api.ts';
import GoRow from '../../base/parts/GoRow.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import { path } from '../community.ts';
import { listPetitionsWithQueue, listQueued } from './outbox.ts';
import PetitionLink from './PetitionLink.vue';
import { describeQueueSize, TEXTS } from './words.ts';

defineOptions({ inheritAttrs: false });
const petitionsQuery = useQuery(() => fetchJson(path('petitions')));
</script>

<template>
  <section class="card lines">
    <div class="card-head"><h2>{{ t(TEXTS.petitions) }}</h2></div>
    <GoRow v-for="id in listPetitionsWithQueue()" :key="id" :href="linkTo('petitions', id)">
      <b class="grow is-warn">{{ t(describeQueueSize(listQueued(id).length)) }}</b>
    </GoRow>
    <PetitionLink v-for="petition in petitionsQuery.value?.items" :key="petition.id" :petition="petition" />
    <GoRow :href="linkTo('petitions', 'new')">
      <span class="grow"><b>{{ t(TEXTS.startPetition) }}</b> <span class="soft below">{{ t(TEXTS.intro) }}</span></span>
    </GoRow>
    <GoRow :label="TEXTS.myPetitions" :href="linkTo('petitions', 'mine')" />
  </section>
</template>
