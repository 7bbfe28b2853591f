<script setup lang="ts">
/** Saves a poll's rules as the community's defaults for new polls. */
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api, versioned } from '../client.ts';
import { tell } from '../told.ts';
import RuleChanges from './RuleChanges.vue';
import { TEXTS } from './words.ts';

const { community, changes } = defineProps<{ community: string; changes: readonly Schema<'Variant'>[] }>();
const params = { path: { community } };
const savedRulesQuery = useQuery(() => versioned.GET('/api/v1/communities/{community}/rules', { params }));
const [save, { sending, problem, wrong }] = useAction(async () => {
  const header = { 'If-Match': savedRulesQuery.value?.version ?? '' };
  // After a conflict, the card shows the rules that a colleague has saved.
  await api
    .PUT('/api/v1/communities/{community}/rules', { params: { ...params, header }, body: { changes: [...changes] } })
    .finally(() => savedRulesQuery.again());
  tell(TEXTS.rulesStored);
});
</script>

<template>
  <section class="card">
    <h2>{{ t(TEXTS.communityRules) }}</h2>
    <p class="soft">{{ t(TEXTS.communityRulesNote) }}</p>
    <RuleChanges v-if="savedRulesQuery.value?.value.saved" :rules="savedRulesQuery.value.value" />
    <FormProblem :problem="problem" />
    <p v-for="(message, field) in wrong" :key="field" class="complaint">✗ {{ message }}</p>
    <button type="button" class="button" :disabled="sending || !savedRulesQuery.value" @click="save">
      {{ t(TEXTS.saveRules) }}
    </button>
  </section>
</template>
