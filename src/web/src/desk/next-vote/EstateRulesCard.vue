<script setup lang="ts">
/** Saves the rules of a poll as those from which every new poll of the estate starts. */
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
const saved = ask(() => read(api.GET('/api/v1/communities/{community}/rules', { params })));
const { sending, problem, wrong, send } = useForm();

const save = (): Promise<void> =>
  send(async () => {
    await read(api.PUT('/api/v1/communities/{community}/rules', { params, body: { changes: [...changes] } }));
    await saved.again();
    tell(T.rulesStored);
  });
</script>

<template>
  <section class="card">
    <h2>{{ say(T.estateRules) }}</h2>
    <p class="soft">{{ say(T.estateRulesNote) }}</p>
    <RuleChanges v-if="saved.value?.saved" :rules="saved.value" />
    <FormProblem :problem="problem" />
    <p v-for="(complaint, field) in wrong" :key="field" class="complaint">✗ {{ complaint }}</p>
    <button type="button" class="button" :disabled="sending" @click="save">{{ say(T.saveRules) }}</button>
  </section>
</template>
