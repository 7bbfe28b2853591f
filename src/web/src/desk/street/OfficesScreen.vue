<script setup lang="ts">
/** Lets the operator list and create subdistrict and district offices. */
import { reactive } from 'vue';
import { useRouter } from 'vue-router';
import AskedPart from '../../base/parts/AskedPart.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import { tell } from '../told.ts';
import { readOffices, type Office } from './offices.ts';
import OfficeSelect from './OfficeSelect.vue';
import { TEXTS } from './words.ts';

const router = useRouter();
const officesQuery = useQuery(readOffices);
const listDistricts = (): Office[] => officesQuery.value?.filter(({ kind }) => kind === 'district') ?? [];
const KINDS = ['street', 'district'] as const;
const fields = reactive<{ kind: Office['kind'] | ''; name: string; district: string }>({
  kind: 'street',
  name: '',
  district: '',
});

const [createOffice, { sending, problem, wrong, key }] = useAction(async () => {
  const { kind, name, district } = fields;
  const body = { kind, name: name.trim(), ...(kind === 'street' && district && { district }) };
  const { id } = await api.POST('/api/v1/offices', { params: { header: key(body) }, body });
  await router.push(linkTo(`offices/${id}`));
  tell(TEXTS.officeCreated);
});
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.offices) }}</h1>
  <p class="soft">{{ t(TEXTS.officesHint) }}</p>
  <AskedPart v-slot="{ value: offices }" :asked="officesQuery">
    <div class="grid halves">
      <section v-if="offices.length > 0" class="card">
        <ul class="list">
          <li v-for="{ id, kind, name, district } in offices" :key="id">
            <span class="grow" lang="zh-CN">
              <RouterLink :to="linkTo(`offices/${id}`)">{{ name }}</RouterLink>
              {{ ' ' }}
              <small>{{ offices.find((other) => other.id === district)?.name }}</small>
            </span>
            <span class="tag">{{ t(TEXTS[kind]) }}</span>
          </li>
        </ul>
      </section>
      <form class="card" novalidate @submit.prevent="createOffice">
        <h2>{{ t(TEXTS.newOffice) }}</h2>
        <FormProblem :problem="problem" />
        <ChoiceField
          v-model="fields.kind"
          class="inline"
          :label="t(TEXTS.kind)"
          :choices="KINDS.map((value) => ({ value, name: t(TEXTS[value]) }))"
        />
        <TextField v-model="fields.name" :label="t(TEXTS.name)" :most="60" :wrong="wrong['name']" />
        <OfficeSelect
          v-if="fields.kind === 'street' && listDistricts().length > 0"
          v-model="fields.district"
          :label="t(TEXTS.inDistrict)"
          :offices="listDistricts()"
          optional
        />
        <button type="submit" class="button main" :disabled="sending">{{ t(TEXTS.createOffice) }}</button>
      </form>
    </div>
  </AskedPart>
</template>
