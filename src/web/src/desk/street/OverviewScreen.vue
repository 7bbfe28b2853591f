<script setup lang="ts">
/** 总览: the estates of the reader's office. A district's staff can narrow it to one street office. */
import { Plus } from 'lucide';
import { computed } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { linkTo } from '../link.ts';
import PageActions from '../parts/PageActions.vue';
import { session } from '../session.ts';
import OfficeOverview from './OfficeOverview.vue';
import { readOffices } from './offices.ts';
import { T } from './words.ts';
import './street.css';

const [route, router] = [useRoute(), useRouter()];
const own = session.me?.offices ?? [];
const isOwn = (id: string | undefined): boolean => own.some((office) => office.id === id);
// An operator is told of all offices, but has the overview only of their own.
const asked = ask(async () => (await readOffices()).filter(({ id, district }) => isOwn(id) || isOwn(district)));
const offices = computed(() => asked.value ?? own);
const office = computed(() => offices.value.find(({ id }) => id === route.query['office']) ?? own[0]);
const choose = ({ target }: Event): Promise<unknown> => router.replace({ query: { office: (target as HTMLSelectElement).value } });
</script>

<template>
  <h1 class="unseen">{{ say(T.overview) }}</h1>
  <PageActions>
    <span v-if="offices.length > 1" class="filters">
      <select :value="office?.id" :aria-label="say(T.office)" lang="zh-CN" @change="choose">
        <option v-for="{ id, name } in offices" :key="id" :value="id">{{ name }}</option>
      </select>
    </span>
    <RouterLink class="button" :to="{ path: linkTo('overview/new'), query: { office: office?.id } }"><AppIcon :icon="Plus" />{{ say(T.newEstate) }}</RouterLink>
  </PageActions>
  <OfficeOverview v-if="office" :key="office.id" :office="office" />
</template>
