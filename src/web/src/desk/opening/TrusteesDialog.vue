<script setup lang="ts">
/** Names the trustees, and how many of them are needed for the count. */
import { computed, useId } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { api, read } from '../client.ts';
import { useDraft } from '../draft.ts';
import { readHandover } from '../next-vote/handover.ts';
import { T as NEXT } from '../next-vote/words.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { W } from '../words.ts';
import { STEPS, T } from './words.ts';

const {
  community,
  poll,
  began,
  beganFrom = '',
  present,
} = defineProps<{
  community: string;
  poll: string;
  /** Whether trustees have handed in something, which this would discard. */
  began: boolean;
  /** The earlier poll, whose trustees are proposed. */
  beganFrom?: string | undefined;
  /** The names of those who are named now. */
  present: readonly string[];
}>();
const emit = defineEmits<{ close: []; done: [links: readonly Schema<'TrusteeLink'>[]] }>();
const MOST = 32;

const id = useId();
const { fields, clear } = useDraft(`trustees/${poll}`, {
  names: present.length > 0 ? [...present] : ['', '', ''],
  threshold: 0,
});
const given = computed(() => fields.names.map((name) => name.trim()).filter(Boolean));
const isProposed = ask(async () => {
  const trustees = beganFrom ? (await readHandover(community, beganFrom)).trustees : undefined;
  if (!trustees) return false;
  if (given.value.length === 0) Object.assign(fields, { names: [...trustees.names], threshold: trustees.needed });
  // The draft keeps the names when the dialog is closed.
  return given.value.join('\n') === trustees.names.join('\n');
});
const candidates = ask(async () => {
  const { items } = await read(
    api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path: { community, poll } } }),
  );
  return items.flatMap((item) => (item.type === 'committee' ? item.candidates : [])).map((candidate) => candidate.name);
});
const squeeze = (typed: string): string => typed.replace(/\s/g, '');
const namesakes = computed(() =>
  given.value.filter((typed) => candidates.value?.some((candidate) => squeeze(candidate) === squeeze(typed))),
);
const warnOfCandidates = (names: readonly string[]): Said =>
  said(
    `“${names.join('、')}”和候选人同名。是同一个人的，请换一位：候选人不应保管开票的钥匙。`,
    'One of them has a candidate’s name. If it is the same person, choose somebody else: a candidate should hold no key to the count.',
  );
/** From more than half to all. Fewer than three people share no key: each has one, and all are needed. */
const choices = computed(() => {
  const all = given.value.length;
  const least = Math.floor(all / 2) + 1;
  return all < 3 ? [] : Array.from({ length: all - least + 1 }, (_, index) => least + index);
});
const needed = computed({
  get: () => (choices.value.includes(fields.threshold) ? fields.threshold : (choices.value[0] ?? given.value.length)),
  set: (own) => (fields.threshold = own),
});
const { sending, problem, wrong, key, send } = useForm();

const name = (): Promise<void> =>
  send(async () => {
    const all = given.value;
    const shared = needed.value < all.length;
    const body = { ...(shared ? { members: all, threshold: needed.value } : { singles: all }), anew: began };
    const made = await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/trustees', {
        params: { path: { community, poll }, header: key(body) },
        body,
      }),
    );
    clear();
    emit('done', made.links);
  });
const several = (count: number) => said(`${count} 位`, `${count} of them`);
</script>

<template>
  <DialogFrame class="growing" :heading="say(began ? T.anew : STEPS.trustees.name)" @close="$emit('close')">
    <form @submit.prevent="name">
      <FormProblem :problem="problem" />
      <p>{{ say(T.who) }}</p>
      <p v-if="isProposed.value" class="panel">{{ say(NEXT.trusteesProposed) }}</p>
      <p v-if="began" class="panel warn">{{ say(T.anewNote) }}</p>
      <fieldset class="field" :class="{ wrong: wrong['singles'] ?? wrong['members'] }">
        <legend>{{ say(T.names) }}</legend>
        <p v-for="(_, index) in fields.names" :key="index" class="entry-line">
          <input
            v-model="fields.names[index]"
            type="text"
            maxlength="40"
            :required="index === 0"
            :aria-label="`${say(T.trustee)} ${index + 1}`"
            autocomplete="off"
          />
          <button
            v-if="fields.names.length > 1"
            type="button"
            class="small-button"
            tabindex="-1"
            :aria-label="`${say(T.drop)} ${index + 1}`"
            @click="fields.names.splice(index, 1)"
            >{{
              say(T.drop)
            }}</button
          >
        </p>
        <p v-if="wrong['singles'] ?? wrong['members']" class="complaint"
          >✗ {{ wrong['singles'] ?? wrong['members'] }}</p
        >
        <button v-if="fields.names.length < MOST" type="button" class="small-button" @click="fields.names.push('')">{{
          say(T.more)
        }}</button>
      </fieldset>
      <p v-if="namesakes.length > 0" class="panel warn" role="alert">{{ say(warnOfCandidates(namesakes)) }}</p>
      <p v-if="given.length === 1 || given.length === 2" class="panel warn">{{
        say(given.length === 1 ? T.oneNote : T.twoNote)
      }}</p>
      <fieldset v-if="choices.length > 0" class="field">
        <legend>{{ say(T.threshold) }}</legend>
        <p class="hint">{{ say(T.thresholdHint) }}</p>
        <div>
          <label v-for="count in choices" :key="count" class="choice">
            <input v-model="needed" type="radio" :name="id" :value="count" />
            <span
              >{{ say(several(count)) }} <small v-if="count === choices[0]">{{ say(T.advised) }}</small
              ><small v-else-if="count === given.length">{{ say(T.allHint) }}</small></span
            >
          </label>
        </div>
      </fieldset>
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending">{{ say(T.name) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
