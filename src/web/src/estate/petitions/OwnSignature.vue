<script setup lang="ts">
/** An owner signs, or looks at their signature and withdraws it. */
import { Check } from 'lucide';
import { fetchJson, Refused } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { area, moment, room, short } from '../../base/figures.ts';
import { useForm, type Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { WAYS, type Petition } from '../../base/petition.ts';
import { linkTo } from '../../public/place.ts';
import { path } from '../estate.ts';
import { withPass, keepPass } from './passes.ts';
import PetitionerForm from './PetitionerForm.vue';
import ReadersNote from './ReadersNote.vue';
import { T } from './words.ts';

const { petition, signs } = defineProps<{ petition: Petition /** Whether entering the code signs at once. */; signs: boolean }>();
const emit = defineEmits<{ /** The petition has ended meanwhile. */ outdated: [] }>();

const route = `petitions/${petition.id}` as const;
const pass = keepPass(petition.id);
const own = ask(async () => (pass.value ? withPass(pass, (options) => fetchJson(path(`${route}/signature`), options)) : undefined));
const { sending, problem, send } = useForm();

const change = (method: 'PUT' | 'DELETE'): Promise<void> =>
  send(async () => {
    try {
      own.value = await withPass(pass, (options) => fetchJson(path(`${route}/signature`), { ...options, method }));
    } catch (reason) {
      if (reason instanceof Refused && reason.code === 'petition_ended') emit('outdated');
      throw reason;
    }
  });

async function prove(body: object, key: Form['key']): Promise<void> {
  const { secret } = await fetchJson(path(`${route}/pass`), { body, headers: key(body) });
  [own.value, own.problem, problem.value, pass.value] = [undefined, undefined, undefined, secret];
  if (signs) await change('PUT');
  if (!own.value) await own.again();
  scrollTo(0, 0);
}
</script>

<template>
  <ReadersNote is-brief />
  <PetitionerForm v-if="!pass" :has-roll="petition.has_roll" :code-path="`${route}/code`" :label="say(signs ? T.signNow : T.look)" :advice="say(T.noCodeToSign)" :submit="prove">
    <p v-if="(problem ?? own.problem)?.status === 401" class="panel warn" role="status">{{ say(T.expired) }}</p>
  </PetitionerForm>
  <AskedPart v-else v-slot="{ value }" :asked="own">
    <section v-if="value" class="card" role="status">
      <h2 v-if="value.signed" class="is-good"><AppIcon :icon="Check" /> {{ say(T.signed) }}</h2>
      <h2 v-else-if="petition.has_roll">{{ say(value.line ? T.withdrawn : T.notSigned) }}</h2>
      <h2 v-else>{{ say(value.line ? T.phoneWithdrawn : T.phoneNotSigned) }}</h2>
      <p v-if="!petition.has_roll && !value.signed" class="small">{{ say(T.paperApart) }}</p>
      <template v-if="value.line">
        <p><b>{{ value.line.units.map((unit) => say(room(unit))).join(' · ') }}</b> <span class="soft keep">{{ say(area(value.line.area)) }}</span></p>
        <p class="small soft">{{ say(short(moment(value.line.at))) }}<template v-if="value.signed"> · {{ say(WAYS[value.line.way]) }}</template></p>
        <p v-if="value.signed && value.line.way !== 'phone'" class="small">{{ say(T.entered) }}</p>
      </template>
      <template v-if="value.signed && petition.state === 'open'">
        <p class="small">{{ say(T.mayWithdraw) }}</p>
        <button type="button" class="button" :disabled="sending" @click="change('DELETE')">{{ say(T.withdraw) }}</button>
      </template>
      <button v-else-if="petition.state === 'open'" type="button" class="button" :class="{ main: signs && !value.line }" :disabled="sending" @click="change('PUT')">
        {{ say(T.signNow) }}
      </button>
    </section>
    <FormProblem :problem="problem" />
    <p><button type="button" class="quiet" @click="pass = ''">{{ say(T.otherOwner) }}</button></p>
    <div class="foot"><a class="button" :class="{ main: value?.line }" :href="linkTo('petitions', petition.id)">{{ say(T.done) }}</a></div>
  </AskedPart>
</template>
