<script setup lang="ts">
/** Explains why a nomination no longer matches the roll, and lets the chair resolve it. */
import { computed, reactive, ref } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import { api, read } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { loadWork } from '../work.ts';
import ChangeProblem from './ChangeProblem.vue';
import { T as FORM } from './form-words.ts';
import { nominationsPath } from './nominations.ts';
import RemoveButton from './RemoveButton.vue';
import type { NominationPath } from './requests.ts';
import { DOUBTS, T } from './ruling-words.ts';

const { path, version, nominee, pollState } = defineProps<{
  path: NominationPath;
  version: string;
  nominee: Schema<'Nominee'>;
  doubt: Schema<'DoubtedCandidate'>['doubt'];
  pollState: string;
  isChair: boolean;
}>();
const emit = defineEmits<{ done: [] }>();

const canRemove = computed(() => ['nominating', 'candidates_published'].includes(pollState));
const canStrike = computed(() => ['announced', 'open', 'closed'].includes(pollState));

const isMatching = ref(false);
const name = ref(nominee.form.name);
const unit = reactive({ ...nominee.form.address });

async function match(): Promise<void> {
  await read(
    api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/match', {
      params: { path, header: { 'If-Match': version } },
      body: { name: name.value, unit },
    }),
  );

  isMatching.value = false;
  tell(T.matched);
  emit('done');
  await loadWork();
}
</script>

<template>
  <section class="card warn">
    <h2>{{ say(DOUBTS[doubt]) }}</h2>
    <p v-if="doubt === 'not_on_roll'">{{ say(T.askNominee) }}</p>
    <div v-if="isChair" class="actions">
      <button v-if="doubt === 'not_on_roll'" type="button" class="button" @click="isMatching = true">
        {{ say(T.stillOwner) }}
      </button>
      <RemoveButton
        v-if="canRemove"
        :path="path"
        :version="version"
        :cause="doubt"
        :name="nominee.form.name"
        @done="$emit('done')"
      />
      <RouterLink v-if="canStrike" class="button" :to="nominationsPath(path)">{{ say(T.strike) }}</RouterLink>
    </div>
    <p v-else>{{ say(T.chairOnly) }}</p>

    <FormDialog
      v-if="isMatching"
      v-slot="{ wrong, problem }"
      :heading="say(labelled(T.stillOwner, nominee.form.name))"
      :submit="match"
      :button="say(T.match)"
      custom-problem
      @close="isMatching = false"
    >
      <p>{{ say(T.matchHint) }}</p>
      <TextField v-model="name" :label="say(FORM.name)" :most="60" :wrong="wrong['name']" />
      <div class="short-fields">
        <TextField v-model="unit.building" :label="say(FORM.building)" optional :wrong="wrong['unit/building']" />
        <TextField v-model="unit.stair" :label="say(FORM.stair)" optional :wrong="wrong['unit/stair']" />
        <TextField v-model="unit.room" :label="say(FORM.room)" :wrong="wrong['unit/room']" />
      </div>
      <ChangeProblem :problem="problem" @stale="$emit('done')" />
    </FormDialog>
  </section>
</template>
