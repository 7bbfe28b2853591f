<script setup lang="ts">
/** An overview of the communities that the user's office supervises. District staff can filter by subdistrict. */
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

const route = useRoute();
const router = useRouter();
const myOffices = session.me?.offices ?? [];
const isMyOffice = (id: string | undefined): boolean => myOffices.some((office) => office.id === id);

// Operators can list all offices, but can open the overview only for those they belong to.
const officesQuery = ask(async () =>
  (await readOffices()).filter(({ id, district }) => isMyOffice(id) || isMyOffice(district)),
);
const offices = computed(() => officesQuery.value ?? myOffices);
const office = computed(() => offices.value.find(({ id }) => id === route.query['office']) ?? myOffices[0]);
const chooseOffice = ({ target }: Event): Promise<unknown> =>
  router.replace({ query: { office: (target as HTMLSelectElement).value } });
</script>

<template>
  <h1 class="unseen">{{ say(T.overview) }}</h1>
  <PageActions>
    <span v-if="offices.length > 1" class="filters">
      <select :value="office?.id" :aria-label="say(T.office)" lang="zh-CN" @change="chooseOffice">
        <option v-for="{ id, name } in offices" :key="id" :value="id">{{ name }}</option>
      </select>
    </span>
    <RouterLink class="button" :to="{ path: linkTo('overview/new'), query: { office: office?.id } }"
      ><AppIcon :icon="Plus" />{{ say(T.newEstate) }}</RouterLink
    >
  </PageActions>
  <OfficeOverview v-if="office" :key="office.id" :office="office" />
</template>
