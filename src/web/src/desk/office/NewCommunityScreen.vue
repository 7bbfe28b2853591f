<script setup lang="ts">
/** New community (新建小区): the operator or office staff create a community, and then invite its chair. */
import { computed, ref, shallowRef, watch } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery } from '../../base/query.ts';
import { service } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import { linkTo } from '../link.ts';
import { becomeChair } from '../people/staff.ts';
import { TEXTS as PEOPLE } from '../people/words.ts';
import { session } from '../session.ts';
import { findCommunities, readOffices } from '../street/offices.ts';
import OfficeSelect from '../street/OfficeSelect.vue';
import { TEXTS as STREET } from '../street/words.ts';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import { DESK_TEXTS } from '../words.ts';
import { bodyOf, fieldsOf, type CommunityFields } from './community.ts';
import CommunityForm from './CommunityForm.vue';
import {
  findChosenPlace,
  findContradictingPlace,
  findNewlySupportedPlace,
  findPlaceByAddress,
  NO_PLACE,
  toStoredPlace,
  type StoredPlace,
} from './place-choice.ts';
import { loadPlaces } from './places.ts';
import { TEXTS } from './words.ts';

const router = useRouter();
const draft = useDraft<CommunityFields>('estate/new', { name: '', address: '', place: NO_PLACE, formed: '' });
const isOperator = session.me?.operator === true;
/** An operator can read the database, so she is the chair by default only on a laptop, where there is nobody else. */
const isChair = ref(isOperator && service.isDesktop);
const route = useRoute();
const suggestedOffice = route.query['office'];
const office = ref('');
const subdistrictOffices = useQuery(async () => {
  const all = (await readOffices()).filter(({ kind }) => kind === 'street');
  office.value = (all.find(({ id }) => id === suggestedOffice) ?? (isOperator ? undefined : all[0]))?.id ?? '';
  return all;
});

/** The place of another community of the chosen office. */
const neighbourPlace = shallowRef<StoredPlace>(NO_PLACE);
watch(office, async (id) => {
  // If the request fails, the user chooses the place without this suggestion.
  const others = id ? await findCommunities('', undefined, id).catch(() => undefined) : undefined;
  if (id !== office.value) return;

  const neighbour = others?.items.pop();
  neighbourPlace.value = neighbour ? fieldsOf(neighbour).place : NO_PLACE;
});

const placesQuery = useQuery(loadPlaces);
const suggestedPlace = computed(() => {
  const places = placesQuery.value ?? [];
  const neighbours =
    findChosenPlace(places, neighbourPlace.value) ?? findNewlySupportedPlace(places, neighbourPlace.value);

  // An address that names only the province must not replace the city of the office.
  if (neighbours) return findContradictingPlace(places, draft.fields.address, neighbours) ?? neighbours;
  return findPlaceByAddress(places, draft.fields.address);
});

// The place follows the suggestion until the user chooses another one.
watch(suggestedPlace, (suggested, previous) => {
  const chosen = findChosenPlace(placesQuery.value ?? [], draft.fields.place);
  if (!chosen || chosen.id === previous?.id) draft.fields.place = suggested ? toStoredPlace(suggested) : NO_PLACE;
});

async function cancel(): Promise<void> {
  draft.clear();
  await router.push(route.path === linkTo('new') ? '/' : { path: linkTo('overview'), query: route.query });
}

/** An existing community with the same name. Duplicates are allowed, so submitting again creates the new one anyway. */
const namesake = shallowRef<{ id: string; name: string; address: string }>();
watch(
  () => draft.fields.name,
  () => (namesake.value = undefined),
);

const [create, { sending, problem, wrong, key }] = useAction(async () => {
  const body = bodyOf(draft.fields);
  if (!namesake.value) {
    // If the search fails, continue. The server reports any problem with the name on creation.
    const found = await findCommunities(body.name.trim(), undefined, office.value).catch(() => undefined);
    namesake.value = found?.items.find(({ name }) => name === body.name.trim());
    if (namesake.value) return;
  }

  const header = key([office.value, body]);
  const { id } = await (office.value
    ? api.POST('/api/v1/offices/{office}/communities', { params: { path: { office: office.value }, header }, body })
    : api.POST('/api/v1/communities', { params: { header }, body }));

  draft.clear();
  // The community exists even if this fails. The People screen then offers the role again.
  const isAppointed =
    isChair.value &&
    (await becomeChair(id, key(id)).then(
      () => true,
      () => false,
    ));
  await loadWork();
  await router.replace(linkTo(isAppointed ? 'roll/import' : 'people', id));
  tell(isAppointed ? PEOPLE.nowChair : TEXTS.created);
});
</script>

<template>
  <h1>{{ t(TEXTS.newCommunity) }}</h1>
  <form class="card" novalidate @submit.prevent="create">
    <FormProblem :problem="problem" />
    <AskedPart v-slot="{ value }" :asked="subdistrictOffices">
      <OfficeSelect
        v-if="value.length > 0"
        v-model="office"
        :label="t(STREET.inStreet)"
        :offices="value"
        :optional="isOperator"
      />
    </AskedPart>
    <AskedPart v-slot="{ value }" :asked="placesQuery">
      <CommunityForm v-model="draft.fields" :places="value" :wrong="wrong" />
    </AskedPart>
    <label v-if="isOperator" class="tick">
      <input v-model="isChair" type="checkbox" />{{ t(PEOPLE.iAmChair) }}
    </label>
    <p v-if="namesake" class="panel warn" role="alert">
      {{ t(TEXTS.namesake) }}
      <RouterLink :to="linkTo('people', namesake.id)" lang="zh-CN" @click="draft.clear()">
        {{ namesake.name }} · {{ namesake.address }}
      </RouterLink>
    </p>
    <div class="row">
      <button type="submit" class="button main" :disabled="sending">{{ t(TEXTS.create) }}</button>
      <button type="button" class="button" :disabled="sending" @click="cancel">{{ t(DESK_TEXTS.cancel) }}</button>
    </div>
  </form>
</template>
