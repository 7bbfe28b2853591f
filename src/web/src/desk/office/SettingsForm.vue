<script setup lang="ts">
/** The form for editing a community's details. */
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { versioned, type Versioned } from '../client.ts';
import { useDraft } from '../draft.ts';
import { sourceOf, useEdition } from '../parts/edition.ts';
import StaleNote from '../parts/StaleNote.vue';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import { DESK_TEXTS } from '../words.ts';
import { bodyOf, fieldsOf, type CommunityFields } from './community.ts';
import CommunityForm from './CommunityForm.vue';
import type { Place } from './places.ts';
import { TEXTS } from './words.ts';

const { community, own } = defineProps<{
  community: string;
  own: Versioned<Schema<'Community'>>;
  places: readonly Place[];
}>();
const params = { path: { community } };
const toVersionedFields = ({ value, version }: Versioned<Schema<'Community'>>): Versioned<CommunityFields> => ({
  value: fieldsOf(value),
  version,
});

const initialFields = fieldsOf(own.value);
const draft = useDraft(`estate/${community}`, { ...initialFields, from: sourceOf(initialFields) });
const { theirs, save, take } = useEdition(toVersionedFields(own), draft.fields, async () =>
  toVersionedFields(await versioned.GET('/api/v1/communities/{community}', { params })),
);
const [submit, { sending, problem, wrong }] = useAction(async () => {
  // The form shows the place's rules, so saving it ends the task of checking them.
  const body = { ...bodyOf(draft.fields), place_checked: true };
  await save(async (version) =>
    toVersionedFields(
      await versioned.PUT('/api/v1/communities/{community}', {
        params: { ...params, header: { 'If-Match': version } },
        body,
      }),
    ),
  );
  tell(TEXTS.saved);
  await loadWork();
});
</script>

<template>
  <form class="card" novalidate @submit.prevent="submit">
    <StaleNote v-if="theirs" @take="take">
      <p lang="zh-CN">{{ theirs.name }} {{ theirs.address }} {{ theirs.formed }}</p>
    </StaleNote>
    <FormProblem v-if="problem?.code !== 'stale'" :problem="problem" />
    <CommunityForm v-model="draft.fields" :places="places" :wrong="wrong" :is-saving="sending" @save="submit" />
    <button type="submit" class="button main" :disabled="sending">{{ t(DESK_TEXTS.save) }}</button>
  </form>
</template>
