<script setup lang="ts">
/** An owner opens a petition: what for, then who they are. */
import { computed, reactive, ref } from 'vue';
import { fetchJson, Refused } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { keepDraft } from '../../base/draft.ts';
import type { Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import TextField from '../../base/parts/TextField.vue';
import { describeNeed, TITLES, type Petition } from '../../base/petition.ts';
import { linkTo } from '../../public/place.ts';
import { path } from '../estate.ts';
import { keepOpeningPass } from './passes.ts';
import PetitionerForm from './PetitionerForm.vue';
import ReadersNote from './ReadersNote.vue';
import { parseArea, parseCount } from './stated.ts';
import { T } from './words.ts';

const QUESTIONS = { meeting: T.reason, recall: T.whom, first_meeting: T.anything };

const asked = ask(() => fetchJson(path('petitions'), { fresh: true }));
interface Written {
  kind: Petition['kind'] | '';
  text: string;
  people: string;
  area: string;
  isWritten: boolean;
}
const typed = reactive<Written>({ kind: '', text: '', people: '', area: '', isWritten: false });
const forget = keepDraft('petition', typed);
const wrong = ref<Record<string, string>>({});
const terms = computed(() => asked.value?.kinds.find(({ kind }) => kind === typed.kind));
const entitled = computed(() => (asked.value?.has_roll ? undefined : { people: parseCount(typed.people), area: parseArea(typed.area) }));

function goOn(): void {
  wrong.value = {};
  if (entitled.value && entitled.value.people === undefined) wrong.value['/entitled/people'] = say(T.notCount);
  if (entitled.value && entitled.value.area === undefined) wrong.value['/entitled/area'] = say(T.notArea);
  typed.isWritten = Object.keys(wrong.value).length === 0;
  if (typed.isWritten) scrollTo(0, 0);
}

async function open(proof: object, key: Form['key']): Promise<void> {
  const body = { ...proof, kind: typed.kind, text: typed.text, entitled: entitled.value };
  try {
    const { id, pass } = await fetchJson(path('petitions'), { body, headers: key(body) });
    keepOpeningPass(pass.secret);
    forget();
    location.replace(linkTo('petitions', id));
  } catch (reason) {
    const own = reason instanceof Refused ? reason.fields.filter(({ pointer }) => /^\/(?:text|entitled)/.test(pointer)) : [];
    wrong.value = Object.fromEntries(own.map(({ pointer, detail }) => [pointer, detail]));
    typed.isWritten = own.length === 0;
    throw reason;
  }
}
</script>

<template>
  <h1 tabindex="-1">{{ say(T.start) }}</h1>
  <AskedPart v-slot="{ value: { kinds, has_roll } }" :asked="asked">
    <PetitionerForm v-if="typed.isWritten && terms" :has-roll="has_roll" code-path="petition-code" :label="say(T.open)" :advice="say(T.noCodeToOpen)" :submit="open">
      <ReadersNote is-brief />
      <template #after>
        <div class="card">
          <p><b>{{ say(TITLES[terms.kind]) }}</b></p>
          <p v-if="typed.text" class="text" lang="zh-CN">{{ typed.text }}</p>
          <p class="small">{{ say(T.firstSigner) }} <button type="button" class="quiet" @click="typed.isWritten = false">{{ say(T.changeText) }}</button></p>
        </div>
      </template>
    </PetitionerForm>
    <form v-else class="task" @submit.prevent="goOn">
      <ReadersNote />
      <ChoiceField v-model="typed.kind" :label="say(T.purpose)" :choices="kinds.map(({ kind }) => ({ value: kind, name: say(TITLES[kind]) }))" />
      <template v-if="terms">
        <p class="card small">{{ say(describeNeed(terms.threshold)) }}<br /><span class="soft" lang="zh-CN">{{ terms.threshold.citation.source }}</span></p>
        <TextField
          v-model="typed.text"
          :label="say(QUESTIONS[terms.kind])"
          :hint="say(T.linkReaders)"
          :lines="4"
          :most="1000"
          :optional="terms.kind === 'first_meeting'"
          :wrong="wrong['/text']"
        />
        <template v-if="!has_roll">
          <p class="panel warn small">{{ say(T.noRoll) }}</p>
          <TextField v-model="typed.people" inputmode="numeric" :label="say(T.allPeople)" :most="7" :wrong="wrong['/entitled/people']" />
          <TextField v-model="typed.area" :label="say(T.allArea)" :most="20" :wrong="wrong['/entitled/area']" />
        </template>
      </template>
      <div class="foot"><button type="submit" class="button main">{{ say(T.next) }}</button></div>
    </form>
  </AskedPart>
</template>
