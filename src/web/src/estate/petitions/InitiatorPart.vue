<script setup lang="ts">
/** What only the initiator sees: the link to pass on, the names, and the steps that end a petition. */
import { computed, shallowRef } from 'vue';
import type { Said } from '../../audit/said.ts';
import { fetchJson } from '../../base/api.ts';
import { area, count, room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { UNCHECKED, WAYS, type Details } from '../../base/petition.ts';
import QrCode from '../../base/QrCode.vue';
import CopyButton from '../../desk/parts/CopyButton.vue';
import { linkTo } from '../../public/place.ts';
import { address, path } from '../estate.ts';
import { toSharedLink } from './link.ts';
import { listUnsent } from './outbox.ts';
import { withPass, initiatorPass } from './passes.ts';
import { describeReading, T } from './words.ts';

/** A step that is confirmed before it is taken. */
interface Step {
  readonly question: Said;
  readonly button: Said;
  readonly method: 'POST' | 'DELETE';
  readonly route: string;
  /** Whose signature it is about. */
  readonly subject?: string;
}
const HAND_IN: Step = { question: T.handInAsk, button: T.handInNow, method: 'POST', route: 'hand-in' };
const ABANDON: Step = { question: T.abandonAsk, button: T.abandonNow, method: 'POST', route: 'abandon' };

const { details } = defineProps<{ details: Details }>();
const emit = defineEmits<{ outdated: [] }>();
const { id } = details.petition;
const link = toSharedLink(id);
const isOpen = computed(() => details.petition.state === 'open');
const hasUnsent = computed(() => listUnsent(id).length > 0);
const step = shallowRef<Step>();
const { sending, problem, send } = useForm();

const toStrike = ({ id: signature, name }: Details['signatures'][number]): Step => ({
  question: T.strikeAsk,
  button: T.strikeNow,
  method: 'DELETE',
  route: `signatures/${signature}`,
  subject: name,
});

async function take({ method, route }: Step): Promise<void> {
  await send(() => withPass(initiatorPass, (options) => fetchJson(path(`initiator/petitions/${id}/${route}`), { ...options, method })));
  step.value = undefined;
  if (method === 'POST' && !problem.value) scrollTo(0, 0);
  emit('outdated');
}

function leave(): void {
  initiatorPass.value = '';
  emit('outdated');
}
</script>

<template>
  <section v-if="isOpen" class="card petition-actions">
    <h2>{{ say(T.share) }}</h2>
    <p class="small">{{ details.petition.reached ? '' : say(T.short) }} {{ say(T.shareHow) }}</p>
    <CopyButton class="button" :class="{ main: !details.petition.reached }" :text="link">{{ say(T.copy) }}</CopyButton>
    <QrCode :text="link" :label="say(T.qr)" />
    <a class="button" :href="address(`petitions/${id}/sheet`)" target="_blank" rel="noopener">{{ say(T.print) }}</a>
    <a class="button" :href="`${linkTo('petitions', id)}/enter`">{{ say(T.enter) }}</a>
    <p class="small">{{ say(T.withoutSignal) }}</p>
  </section>
  <p v-if="isOpen && !details.has_supervisor" class="panel warn small">{{ say(T.noSupervisor) }}</p>
  <FoldPart :title="say(T.names)" :hint="count(details.signatures.length)">
    <ul class="history petition-names">
      <li v-for="signature in details.signatures" :key="signature.id" class="row spread">
        <span>
          <b>{{ signature.units.map((unit) => say(room(unit))).join(' · ') }} <span lang="zh-CN">{{ signature.name }}</span></b><br />
          <span class="small soft">{{ say(area(signature.area)) }} · {{ say(WAYS[signature.way]) }}{{ details.petition.has_roll ? '' : ` · ${say(UNCHECKED)}` }}</span>
        </span>
        <button v-if="isOpen && signature.may_strike" type="button" class="quiet keep" @click="step = toStrike(signature)">{{ say(T.strike) }}</button>
      </li>
    </ul>
    <p v-for="reader in details.readers" :key="reader.at" class="small">{{ say(describeReading(reader)) }}</p>
    <p v-if="details.readers.length === 0" class="small soft">{{ say(T.unread) }}</p>
  </FoldPart>
  <p class="small">{{ say(T.yours) }}</p>
  <p class="row spread">
    <a class="quiet" :href="`${linkTo('petitions', id)}/own`">{{ say(T.lookUp) }}</a>
    <button v-if="isOpen" type="button" class="quiet" @click="step = ABANDON">{{ say(T.abandon) }}</button>
  </p>
  <p><button type="button" class="quiet" @click="leave">{{ say(T.leave) }}</button></p>
  <FormProblem :problem="problem" />
  <div v-if="step" class="foot two petition-foot">
    <p class="panel warn" role="alert"><b v-if="step.subject" lang="zh-CN">{{ step.subject }}</b> {{ say(step.question) }}</p>
    <button type="button" class="button" @click="step = undefined">{{ say(T.cancel) }}</button>
    <button type="button" class="button" :class="step === HAND_IN ? 'main' : 'danger'" :disabled="sending" @click="take(step)">{{ say(step.button) }}</button>
  </div>
  <div v-else-if="isOpen && details.petition.reached && hasUnsent" class="foot"><p class="panel warn small">{{ say(T.sendFirst) }}</p></div>
  <div v-else-if="isOpen && details.petition.reached" class="foot"><button type="button" class="button main" @click="step = HAND_IN">{{ say(T.handIn) }}</button></div>
</template>
