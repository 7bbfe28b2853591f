<script setup lang="ts">
/** An objection to this voter's ballot (我没投过) or to the approval of another phone (不是我办的), which staff must answer in public. */
import { ref } from 'vue';
import { fetchJson, nextStep } from '../../base/api.ts';
import { room } from '../../base/figures.ts';
import HelperPart from '../../base/HelperPart.vue';
import { say } from '../../base/lang.ts';
import PrivacyNote from '../../base/parts/PrivacyNote.vue';
import { slipSerial, state } from '../voting.ts';
import { W } from '../words.ts';
import { T } from './denial-words.ts';
import { guarding } from './guarding.ts';
import TitleLine from './TitleLine.vue';

const { isAboutApproval } = defineProps<{ isAboutApproval: boolean }>();
const [name, contact, more] = [ref(''), ref(''), ref('')];
const { problem, busy, guarded } = guarding();
const wanting = ref(false);
const number = ref<number>();

async function object(): Promise<void> {
  const { voter, counts, approved_at: approvedAt = '' } = state.session ?? {};
  const complaint = isAboutApproval ? T.notRegistered(slipSerial(), approvedAt) : T.notCast(slipSerial(), counts?.at ?? '—');
  const body = {
    about: 'ballot',
    name: name.value.trim(),
    room: voter ? room(voter).zh : '—',
    contact: contact.value.trim(),
    text: complaint + more.value.trim(),
  };
  number.value = (await fetchJson(`polls/${state.poll?.id ?? ''}/objections`, { body })).number;
}

async function send(): Promise<void> {
  wanting.value = name.value.trim() === '' || contact.value.replace(/\D/g, '').length < 7;
  if (!wanting.value) await guarded(object);
}
</script>

<template>
  <TitleLine>{{ say(isAboutApproval ? W.notMe : W.denial) }}</TitleLine>
  <template v-if="number !== undefined">
    <p class="panel" role="status">{{ say(T.sent) }} <strong>{{ number }}</strong></p>
    <p>{{ say(T.then) }}</p>
    <HelperPart :poll="state.poll" />
    <div class="foot"><button type="button" class="button main" @click="state.aside = undefined">{{ say(W.back) }}</button></div>
  </template>
  <form v-else novalidate @submit.prevent="send">
    <p>{{ say(isAboutApproval ? T.ifNotRegistered : T.ifNotCast) }}</p>
    <p>{{ say(T.how) }}</p>
    <p v-if="problem" class="panel bad" role="alert">{{ problem.fields[0]?.detail ?? problem.message }} {{ say(nextStep(problem)) }}</p>
    <p v-if="wanting" class="panel warn" role="alert">{{ say(T.fields) }}</p>
    <label for="name">{{ say(T.name) }}</label>
    <input id="name" v-model="name" class="line" type="text" autocomplete="name" maxlength="40" required />
    <label for="contact">{{ say(T.contact) }}</label>
    <input id="contact" v-model="contact" class="line" type="tel" autocomplete="tel" maxlength="40" required />
    <label for="more">{{ say(T.more) }}</label>
    <textarea id="more" v-model="more" class="line" rows="3"></textarea>
    <PrivacyNote />
    <div class="foot"><button type="submit" class="button main" :disabled="busy">{{ say(T.send) }}</button></div>
  </form>
</template>
