<script setup lang="ts">
/** An owner's own entry: made, read back, changed or withdrawn. */
import { Check } from 'lucide';
import { computed, nextTick, ref, shallowRef, useTemplateRef, watch } from 'vue';
import type { Said } from '../../audit/said.ts';
import { fetchJson, Refused } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { area, room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { linkTo } from '../../public/place.ts';
import { path } from '../estate.ts';
import { T as ISSUES } from '../issues/words.ts';
import AnswerFields from './AnswerFields.vue';
import { checkEntry, createEntry, toLine, type Entry } from './answers.ts';
import CommentPart from './CommentPart.vue';
import LineCard from './LineCard.vue';
import type { NamedList, OwnLines } from './list.ts';
import { ACTS, askAboutGap, nameParagraph, T } from './words.ts';

const { list, pass } = defineProps<{ list: NamedList; pass: string }>();
const emit = defineEmits<{ leave: [reason: 'expired' | 'other_owner'] /** The list has ended meanwhile. */; outdated: [] }>();
const entry = defineModel<Entry>({ required: true });

async function request(body?: object): Promise<OwnLines> {
  try {
    return await fetchJson(path(`lists/${list.id}/own`), { body, headers: { 'Yepiao-Secret': pass }, fresh: true });
  } catch (reason) {
    if (reason instanceof Refused && reason.status === 401) emit('leave', 'expired');
    if (reason instanceof Refused && reason.code === 'list_ended') emit('outdated');
    throw reason;
  }
}

const own = ask(() => request());
const line = computed(() => (own.value?.line?.withdrawn ? undefined : own.value?.line));
const intent = ref<'change' | 'withdraw'>();
const hasEntry = computed(() => Boolean(line.value ?? own.value?.comments.length));
const step = computed(() => (!list.takes_lines ? 'read' : hasEntry.value ? (intent.value ?? 'read') : 'change'));
const isDraft = computed(() => list.purpose === 'comments');
const mayObject = computed(() => list.purpose === 'signed_vote' && list.state !== 'cancelled');

const top = useTemplateRef<HTMLElement>('top');
watch([step, line], async () => {
  await nextTick();
  scrollTo(0, 0);
  top.value?.focus({ preventScroll: true });
});

const { sending, problem, key, send } = useForm();
const complaint = shallowRef<Said>();
watch(entry, () => (complaint.value = undefined), { deep: true });

const append = (content: object): Promise<void> =>
  send(async () => {
    // The id stays the same after a lost answer, so that the line is stored once.
    own.value = await request({ ...content, id: key(content)['Idempotency-Key'] });
    intent.value = undefined;
    Object.assign(entry.value, createEntry(list));
  });

/** The button is always in sight, and a question below it may never have been. So the first one left out is shown once. */
let shownGap = -1;
async function submit(): Promise<void> {
  complaint.value = checkEntry(list, entry.value);
  if (complaint.value) return;
  const gap = entry.value.choices.indexOf('');
  if (gap < 0 || gap === shownGap) return append(toLine(entry.value));
  shownGap = gap;
  complaint.value = askAboutGap(gap + 1);
  document.querySelectorAll('.question')[gap]?.scrollIntoView();
}

function change(): void {
  if (line.value) Object.assign(entry.value, createEntry(list, line.value));
  intent.value = 'change';
}
</script>

<template>
  <div ref="top" class="row spread small" tabindex="-1">
    <span v-if="own.value"><b>{{ own.value.units.map((unit) => say(room(unit))).join(' · ') }}</b> <span class="soft keep">{{ say(area(own.value.area)) }}</span></span>
    <button type="button" class="quiet" @click="emit('leave', 'other_owner')">{{ say(T.otherOwner) }}</button>
  </div>
  <AskedPart v-slot="{ value }" :asked="own">
    <p v-if="value.line?.withdrawn" class="panel" role="status">{{ say(T.withdrawn) }}</p>
    <form v-if="step === 'change'" class="task" novalidate @submit.prevent="submit">
      <AnswerFields v-model="entry" :list="list" />
      <FormProblem :problem="problem" />
      <div class="foot" :class="{ two: hasEntry }">
        <p v-if="complaint" class="panel bad" role="alert">{{ say(complaint) }}</p>
        <button v-if="hasEntry" type="button" class="button" @click="intent = undefined">{{ say(T.cancel) }}</button>
        <button type="submit" class="button main" :disabled="sending">{{ say(ACTS[list.purpose].send) }}</button>
      </div>
    </form>
    <template v-else>
      <LineCard v-if="line" :list="list" :line="line" />
      <section v-else-if="hasEntry" class="card" role="status">
        <h2 class="is-good"><AppIcon :icon="Check" /> {{ say(ACTS.comments.taken) }}</h2>
        <template v-for="comment in value.comments" :key="comment.number">
          <h3>{{ say(nameParagraph(comment.paragraph)) }}</h3>
          <CommentPart :comment="comment" />
        </template>
        <p class="small">{{ say(T.answeredHere) }}</p>
      </section>
      <p v-else-if="!value.line" class="card">{{ say(T.none) }}</p>
      <FormProblem :problem="problem" />
      <div v-if="step === 'withdraw'" class="foot two">
        <p class="panel warn" role="alert">{{ say(T.withdrawAsk) }}</p>
        <button type="button" class="button" @click="intent = undefined">{{ say(T.cancel) }}</button>
        <button type="button" class="button danger" :disabled="sending" @click="append({ withdraw: true })">{{ say(T.withdrawNow) }}</button>
      </div>
      <template v-else>
        <div v-if="list.takes_lines" :class="{ pair: !isDraft }">
          <button type="button" class="button" @click="change">{{ say(isDraft ? T.another : T.change) }}</button>
          <button v-if="!isDraft" type="button" class="button" @click="intent = 'withdraw'">{{ say(T.withdraw) }}</button>
        </div>
        <p v-if="mayObject" class="small">{{ say(T.objectApart) }}</p>
        <div class="foot" :class="{ two: mayObject }">
          <a v-if="mayObject" class="button" :href="`#/issues/list/${list.id}`">{{ say(ISSUES.object) }}</a>
          <a class="button main" :href="linkTo('lists', list.id)">{{ say(T.done) }}</a>
        </div>
      </template>
    </template>
  </AskedPart>
</template>
