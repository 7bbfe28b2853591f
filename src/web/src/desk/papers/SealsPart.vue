<script setup lang="ts">
/** Lets two tellers confirm when each ballot box was sealed and how many envelopes it held. */
import { computed, reactive } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { api } from '../client.ts';
import MinuteField from '../parts/MinuteField.vue';
import { closeOf } from '../road/dates.ts';
import { readCount } from './tally.ts';
import { describeSeal, SEALS, T } from './words.ts';

const { poll, seals } = defineProps<{ poll: Schema<'Poll'>; seals: readonly Schema<'BoxSeal'>[] }>();
const emit = defineEmits<{ changed: [] }>();
const path = { community: poll.community, poll: poll.id };

const nextName = (known: readonly string[]): string => poll.contact?.boxes?.find((name) => !known.includes(name)) ?? '';
const names = computed(() => seals.map(({ box }) => box));
/** These buttons are highlighted until a box is confirmed. After that, scanning is the primary action. */
const isFirstBox = computed(() => seals.every(({ tellers }) => tellers.length < 2));
const fields = reactive({ box: nextName(names.value), sealed: closeOf(poll) ?? '', envelopes: '', isShown: false });

/** The entries that this teller submitted, which the other teller must confirm. */
const ownEntries = reactive(new Set<string>());
const keyOf = ({ box, sealed_at, envelopes }: Schema<'NewBoxSeal'>): string =>
  JSON.stringify([box.trim(), Date.parse(sealed_at), envelopes]);

const { sending, problem, wrong, send } = useForm();
const confirm = ({ box, sealed_at, envelopes }: Schema<'NewBoxSeal'>): Promise<void> =>
  send(async () => {
    await api.POST('/api/v1/communities/{community}/polls/{poll}/papers/boxes/seals', {
      params: { path },
      body: { box, sealed_at, envelopes },
    });

    ownEntries.add(keyOf({ box, sealed_at, envelopes }));
    Object.assign(fields, { box: nextName([...names.value, box]), envelopes: '', isShown: false });
    emit('changed');
  });

const submitEntry = (): Promise<void> =>
  confirm({ box: fields.box, sealed_at: fields.sealed, envelopes: readCount(fields.envelopes) ?? 0 });
</script>

<template>
  <section class="card">
    <h2>{{ say(SEALS.heading) }}</h2>
    <p>{{ say(SEALS.how) }}</p>
    <ul v-if="seals.length > 0" class="lines">
      <li v-for="seal in seals" :key="seal.box">
        <strong lang="zh-CN">{{ seal.box }}</strong> {{ say(describeSeal(seal)) }}
        <small lang="zh-CN">{{ seal.tellers.join('、') }}</small>
        <template v-if="seal.tellers.length < 2">
          <button
            v-if="!ownEntries.has(keyOf(seal))"
            type="button"
            class="button apart"
            :class="{ main: isFirstBox && !fields.isShown }"
            :disabled="sending"
            @click="confirm(seal)"
            >{{
              say(SEALS.confirm)
            }}</button
          >
          <button
            type="button"
            class="small-button apart"
            @click="Object.assign(fields, { box: seal.box, isShown: true })"
            >{{
              say(SEALS.correct)
            }}</button
          >
        </template>
      </li>
    </ul>
    <FormProblem :problem="problem" />
    <form v-if="fields.isShown || seals.length === 0" @submit.prevent="submitEntry">
      <div class="grid halves">
        <TextField v-model="fields.box" :label="say(SEALS.box)" :most="64" :wrong="wrong['box']" />
        <TextField
          v-model="fields.envelopes"
          :label="say(SEALS.envelopes)"
          inputmode="numeric"
          :wrong="wrong['envelopes']"
        />
        <MinuteField v-model="fields.sealed" :label="say(SEALS.sealed)" :wrong="wrong['sealed_at']" />
      </div>
      <p class="hint">{{ say(SEALS.sealedHint) }}</p>
      <p class="actions">
        <button type="submit" class="button" :class="{ main: isFirstBox }" :disabled="sending">{{
          say(SEALS.describe)
        }}</button>
        <button type="button" class="button" @click="$emit('changed')">{{ say(SEALS.look) }}</button>
      </p>
    </form>
    <p v-else class="actions">
      <button type="button" class="button" @click="fields.isShown = true">{{ say(SEALS.further) }}</button>
      <button type="button" class="button" @click="$emit('changed')">{{ say(T.look) }}</button>
    </p>
  </section>
</template>
