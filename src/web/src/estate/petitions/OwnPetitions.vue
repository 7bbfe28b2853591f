<script setup lang="ts">
/** An initiator comes back, with nothing but the phone. */
import { computed, reactive, ref, watch } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { keepDraft } from '../../base/draft.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import CodeField from '../../public/parts/CodeField.vue';
import { path } from '../estate.ts';
import { withPass, initiatorPass } from './passes.ts';
import PetitionLink from './PetitionLink.vue';
import { T } from './words.ts';

/** Within this time the service sends no second code, so the first one is kept. */
const CODE_SPACING_MS = 60_000;

const own = ask(async () => (initiatorPass.value ? (await withPass(initiatorPass, (options) => fetchJson(path('initiator/petitions'), options))).items : []));
const typed = reactive({ phone: '', asksForCode: false, challenge: '', sentAt: 0 });
keepDraft('initiator', typed);
const phone = computed(() => typed.phone.trim());
watch(phone, () => (typed.sentAt = 0));
const code = ref('');
const { sending, problem, wrong, key, send } = useForm();
const post = <Route extends string>(route: Route, body: object) => fetchJson(path(`initiator/${route}`), { body, headers: key(body) });

async function sendCode(): Promise<void> {
  if (Date.now() - typed.sentAt > CODE_SPACING_MS) {
    const { challenge } = await post('code', { phone: phone.value });
    Object.assign(typed, { challenge, sentAt: Date.now() });
  }
  typed.asksForCode = true;
}

async function prove(): Promise<void> {
  const { secret } = await post('pass', { phone: phone.value, challenge: typed.challenge, code: code.value.trim() });
  Object.assign(typed, { phone: '', asksForCode: false, challenge: '' });
  own.value = undefined;
  initiatorPass.value = secret;
  await own.again();
}
</script>

<template>
  <h1 tabindex="-1">{{ say(T.mine) }}</h1>
  <AskedPart v-if="initiatorPass" v-slot="{ value: petitions }" :asked="own">
    <p v-if="petitions.length === 0" class="card">{{ say(T.noneOpened) }}</p>
    <div v-else class="card lines"><PetitionLink v-for="petition in petitions" :key="petition.id" :petition="petition" /></div>
    <button type="button" class="quiet" @click="initiatorPass = ''">{{ say(T.leave) }}</button>
  </AskedPart>
  <form v-else-if="typed.asksForCode" class="task" @submit.prevent="send(prove)">
    <CodeField v-model="code" :sent-at="typed.sentAt" :wrong="wrong['code'] ?? ''" @again="send(sendCode)">{{ say(T.maybeSent) }}<b>{{ phone }}</b></CodeField>
    <FormProblem :problem="problem" />
    <div class="foot two">
      <button type="button" class="button" @click="typed.asksForCode = false">{{ say(T.previous) }}</button>
      <button type="submit" class="button main" :disabled="sending">{{ say(T.next) }}</button>
    </div>
  </form>
  <form v-else class="task" @submit.prevent="send(sendCode)">
    <TextField v-model="typed.phone" type="tel" inputmode="tel" autocomplete="tel" :label="say(T.phone)" :hint="say(T.comeBack)" :most="20" :wrong="wrong['phone']" />
    <FormProblem :problem="problem" />
    <div class="foot"><button type="submit" class="button main" :disabled="sending">{{ say(T.sendCode) }}</button></div>
  </form>
</template>
