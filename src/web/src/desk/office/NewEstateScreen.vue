<script setup lang="ts">
/** 新建小区: for the operator or an office's staff, who invite its chair next. */
import { ref } from 'vue';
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
import { readOffices } from '../street/offices.ts';
import OfficeSelect from '../street/OfficeSelect.vue';
import { T as STREET } from '../street/words.ts';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import { bodyOf, type EstateFields } from './estate.ts';
import EstateForm from './EstateForm.vue';
import { T } from './words.ts';

const router = useRouter();
const draft = useDraft<EstateFields>('estate/new', { name: '', address: '', rules: '', formed: '' });
const isOperator = session.me?.operator === true;
const suggested = useRoute().query['office'];
const office = ref('');
const streets = ask(async () => {
  const all = (await readOffices()).filter(({ kind }) => kind === 'street');
  office.value = (all.find(({ id }) => id === suggested) ?? (isOperator ? undefined : all[0]))?.id ?? '';
  return all;
});
const { sending, problem, wrong, key, send } = useForm();
const create = (): Promise<void> =>
  send(async () => {
    const body = bodyOf(draft.fields);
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
    <AskedPart v-slot="{ value }" :asked="streets">
      <OfficeSelect v-if="value.length > 0" v-model="office" :label="say(STREET.inStreet)" :offices="value" :optional="isOperator" />
    </AskedPart>
    <EstateForm v-model="draft.fields" :wrong="wrong" />
    <button type="submit" class="button main" :disabled="sending">{{ say(T.create) }}</button>
  </form>
</template>
