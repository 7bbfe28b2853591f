<script setup lang="ts">
/** New community (新建小区): the operator or office staff create a community, and then invite its chair. */
import { ref, shallowRef, watch } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import { ask } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { api, read } from '../client.ts';
import { useDraft } from '../draft.ts';
import { linkTo } from '../link.ts';
import { session } from '../session.ts';
import { findEstates, readOffices } from '../street/offices.ts';
import OfficeSelect from '../street/OfficeSelect.vue';
import { T as STREET } from '../street/words.ts';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import { W } from '../words.ts';
import { bodyOf, type EstateFields } from './estate.ts';
import EstateForm from './EstateForm.vue';
import { T } from './words.ts';

const router = useRouter();
const draft = useDraft<EstateFields>('estate/new', { name: '', address: '', rules: '', formed: '' });
const isOperator = session.me?.operator === true;
const route = useRoute();
const suggestedOffice = route.query['office'];
const office = ref('');
const subdistrictOffices = ask(async () => {
  const all = (await readOffices()).filter(({ kind }) => kind === 'street');
  office.value = (all.find(({ id }) => id === suggestedOffice) ?? (isOperator ? undefined : all[0]))?.id ?? '';
  return all;
});

/** An office's communities share a jurisdiction, so their rules are suggested unless the user has already chosen. */
let suggestedRules = '';
watch(office, async (id) => {
  // If the request fails, the user chooses the rules without a suggestion.
  const others = id ? await findEstates('', undefined, id).catch(() => undefined) : undefined;
  if (id !== office.value || !['', suggestedRules].includes(draft.fields.rules)) return;

  const neighbour = others?.items.pop();
  suggestedRules = neighbour?.unsupported_place ?? neighbour?.rules ?? '';
  draft.fields.rules = suggestedRules;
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

const { sending, problem, wrong, key, send } = useForm();
const create = (): Promise<void> =>
  send(async () => {
    const body = bodyOf(draft.fields);
    if (!namesake.value) {
      // If the search fails, continue. The server reports any problem with the name on creation.
      const found = await findEstates(body.name.trim(), undefined, office.value).catch(() => undefined);
      namesake.value = found?.items.find(({ name }) => name === body.name.trim());
      if (namesake.value) return;
    }

    const header = key([office.value, body]);
    const { id } = await read(
      office.value
        ? api.POST('/api/v1/offices/{office}/communities', { params: { path: { office: office.value }, header }, body })
        : api.POST('/api/v1/communities', { params: { header }, body }),
    );

    draft.clear();
    await loadWork();
    await router.replace(linkTo('people', id));
    tell(T.created);
  });
</script>

<template>
  <h1>{{ say(T.newEstate) }}</h1>
  <form class="card" novalidate @submit.prevent="create">
    <FormProblem :problem="problem" />
    <AskedPart v-slot="{ value }" :asked="subdistrictOffices">
      <OfficeSelect
        v-if="value.length > 0"
        v-model="office"
        :label="say(STREET.inStreet)"
        :offices="value"
        :optional="isOperator"
      />
    </AskedPart>
    <EstateForm v-model="draft.fields" :wrong="wrong" />
    <p v-if="namesake" class="panel warn" role="alert">
      {{ say(T.namesake) }}
      <RouterLink :to="linkTo('people', namesake.id)" lang="zh-CN" @click="draft.clear()"
        >{{ namesake.name }} · {{ namesake.address }}</RouterLink
      >
    </p>
    <div class="row">
      <button type="submit" class="button main" :disabled="sending">{{ say(T.create) }}</button>
      <button type="button" class="button" :disabled="sending" @click="cancel">{{ say(W.cancel) }}</button>
    </div>
  </form>
</template>
