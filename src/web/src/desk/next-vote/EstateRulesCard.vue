<script setup lang="ts">
/** Saves a poll's rules as the community's defaults for new polls. */
import { ask, type Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { api, read } from '../client.ts';
import { tell } from '../told.ts';
import RuleChanges from './RuleChanges.vue';
import { T } from './words.ts';

const { community, changes } = defineProps<{ community: string; changes: readonly Schema<'Variant'>[] }>();
const params = { path: { community } };
const savedRulesQuery = ask(() => read(api.GET('/api/v1/communities/{community}/rules', { params })));
const { sending, problem, wrong, send } = useForm();

const save = (): Promise<void> =>
  send(async () => {
    await read(api.PUT('/api/v1/communities/{community}/rules', { params, body: { changes: [...changes] } }));
    await savedRulesQuery.again();
    tell(T.rulesStored);
  });
</script>

<template>
  <section class="card">
    <h2>{{ say(T.estateRules) }}</h2>
    <p class="soft">{{ say(T.estateRulesNote) }}</p>
    <RuleChanges v-if="savedRulesQuery.value?.saved" :rules="savedRulesQuery.value" />
    <FormProblem :problem="problem" />
    <p v-for="(message, field) in wrong" :key="field" class="complaint">✗ {{ message }}</p>
    <button type="button" class="button" :disabled="sending" @click="save">{{ say(T.saveRules) }}</button>
  </section>
</template>
