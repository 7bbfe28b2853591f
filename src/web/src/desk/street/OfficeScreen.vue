<script setup lang="ts">
/** Lets the operator edit an office's details, staff and communities. */
import { reactive } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api, versioned } from '../client.ts';
import { tell } from '../told.ts';
import { DESK_TEXTS } from '../words.ts';
import OfficeCommunities from './OfficeCommunities.vue';
import { readOffices } from './offices.ts';
import OfficeSelect from './OfficeSelect.vue';
import OfficeStaff from './OfficeStaff.vue';
import { TEXTS } from './words.ts';

const ADDRESS = bilingual('办公地址', 'Address');
const ADDRESS_HINT = bilingual(
  '联名的发起人按这个地址送签名册。',
  'Petition initiators deliver their signatures to this address.',
);

const { office } = defineProps<{ office: string }>();
const path = { office };
const fields = reactive({ name: '', district: '', address: '' });
const officeQuery = useQuery(async () => {
  const [{ value: currentOffice, version }, allOffices] = await Promise.all([
    versioned.GET('/api/v1/offices/{office}', { params: { path } }),
    readOffices(),
  ]);
  Object.assign(fields, {
    name: currentOffice.name,
    district: currentOffice.district ?? '',
    address: currentOffice.address ?? '',
  });
  return { currentOffice, version, allOffices };
});

const [save, { sending, problem, wrong }] = useAction(async (version: string) => {
  const body = {
    name: fields.name.trim(),
    address: fields.address,
    ...(fields.district && { district: fields.district }),
  };
  await api.PUT('/api/v1/offices/{office}', { params: { path, header: { 'If-Match': version } }, body });
  await officeQuery.again();
  tell(TEXTS.officeSaved);
});
</script>

<template>
  <AskedPart v-slot="{ value: { currentOffice, version, allOffices } }" :asked="officeQuery">
    <h1 lang="zh-CN">{{ currentOffice.name }}</h1>
    <div class="grid halves">
      <OfficeStaff :office="currentOffice" />
      <form class="card" novalidate @submit.prevent="save(version)">
        <FormProblem :problem="problem" />
        <TextField v-model="fields.name" :label="t(TEXTS.name)" :most="60" :wrong="wrong['name']" />
        <TextField
          v-if="currentOffice.kind === 'street'"
          v-model="fields.address"
          :label="t(ADDRESS)"
          :hint="t(ADDRESS_HINT)"
          optional
          :wrong="wrong['address']"
        />
        <OfficeSelect
          v-if="currentOffice.kind === 'street'"
          v-model="fields.district"
          :label="t(TEXTS.inDistrict)"
          :offices="allOffices.filter(({ kind }) => kind === 'district')"
          optional
        />
        <button type="submit" class="button" :disabled="sending">{{ t(DESK_TEXTS.save) }}</button>
      </form>
    </div>
    <OfficeCommunities v-if="currentOffice.kind === 'street'" :office="office" :offices="allOffices" />
  </AskedPart>
</template>
