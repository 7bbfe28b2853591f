<script setup lang="ts">
/** Lists the petitions that were handed in, with a link to open a new one. */
import { ChevronRight } from 'lucide';
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { linkTo } from '../../public/place.ts';
import { path } from '../estate.ts';
import { listPetitionsWithQueue, listQueued } from './outbox.ts';
import PetitionLink from './PetitionLink.vue';
import { describeQueueSize, T } from './words.ts';

defineOptions({ inheritAttrs: false });
const petitionsQuery = ask(() => fetchJson(path('petitions')));
</script>

<template>
  <section class="card lines">
    <div class="card-head"><h2>{{ say(T.petitions) }}</h2></div>
    <a v-for="id in listPetitionsWithQueue()" :key="id" class="go" :href="linkTo('petitions', id)">
      <b class="grow is-warn">{{ say(describeQueueSize(listQueued(id).length)) }}</b><AppIcon :icon="ChevronRight" />
    </a>
    <PetitionLink v-for="petition in petitionsQuery.value?.items" :key="petition.id" :petition="petition" />
    <a class="go" :href="linkTo('petitions', 'new')">
      <span class="grow"
        ><b>{{ say(T.startPetition) }}</b> <span class="soft below">{{ say(T.intro) }}</span></span
      ><AppIcon :icon="ChevronRight" />
    </a>
    <a class="go" :href="linkTo('petitions', 'mine')"
      ><span class="grow">{{ say(T.myPetitions) }}</span><AppIcon :icon="ChevronRight" /></a
    >
  </section>
</template>
