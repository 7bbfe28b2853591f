<script setup lang="ts">
/** 当面核验: a teller or canvasser has seen the document of an owner who gets no code by SMS. */
import { ref } from 'vue';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { api, read } from '../client.ts';
import { quiet, tell } from '../told.ts';
import { T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const [serial, pairing] = [ref(''), ref('')];
const { sending, problem, wrong, key, send } = useForm();
const confirm = (): Promise<void> =>
  send(async () => {
    quiet();
    const body = { serial: serial.value, pairing: pairing.value.normalize('NFKC').trim() };
    await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/attestations', {
        params: { path: { community, poll }, header: key(body) },
        body,
      }),
    );
    [serial.value, pairing.value] = ['', ''];
    tell(T.confirmed);
  });
</script>

<template>
  <h1 class="unseen">{{ say(T.witness) }}</h1>
  <form class="card" @submit.prevent="confirm">
    <p>{{ say(T.witnessHow) }}</p>
    <TextField v-model="serial" :label="say(T.serial)" :most="16" :wrong="wrong['serial']" />
    <TextField v-model="pairing" :label="say(T.pairing)" :most="8" inputmode="numeric" :wrong="wrong['pairing']" />
    <FormProblem :problem="problem" />
    <button type="submit" class="button main" :disabled="sending">{{ say(T.confirm) }}</button>
  </form>
</template>
