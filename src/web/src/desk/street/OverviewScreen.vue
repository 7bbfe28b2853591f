<script setup lang="ts">
/** An overview of the communities that the user's office supervises. District staff can filter by subdistrict. */
import { Plus } from 'lucide';
import { computed } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import AppIcon from '../../base/parts/AppIcon.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import PageActions from '../parts/PageActions.vue';
import { session } from '../session.ts';
import OfficeOverview from './OfficeOverview.vue';
import { readOffices } from './offices.ts';
import { TEXTS } from './words.ts';
import './street.css';

const route = useRoute();
const router = useRouter();
const myOffices = session.me?.offices ?? [];
const isMyOffice = (id: string | undefined): boolean => myOffices.some((office) => office.id === id);

// Operators can list all offices, but can open the overview only for those they belong to.
const officesQuery = useQuery(async () =>
  (await readOffices()).filter(({ id, district }) => isMyOffice(id) || isMyOffice(district)),
);
const offices = computed(() => officesQuery.value ?? myOffices);
const office = computed(() => offices.value.find(({ id }) => id === route.query['office']) ?? myOffices[0]);
const chooseOffice = ({ target }: Event): Promise<unknown> =>
  router.replace({ query: { office: (target as HTMLSelectElement).value } });
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.overview) }}</h1>
  <PageActions>
    <span v-if="offices.length > 1" class="filters">
      <select :value="office?.id" :aria-label="t(TEXTS.office)" lang="zh-CN" @change="chooseOffice">
        <option v-for="{ id, name } in offices" :key="id" :value="id">{{ name }}</option>
      </select>
    </span>
    <RouterLink class="button" :to="{ path: linkTo('overview/new'), query: { office: office?.id } }">
      <AppIcon :icon="Plus" />{{ t(TEXTS.newCommunity) }}
    </RouterLink>
  </PageActions>
  <OfficeOverview v-if="office" :key="office.id" :office="office" />
</template>
