<script setup lang="ts">
/** Begins a poll: with one click for a first assembly, or with questions of one's own. */
import { computed } from 'vue';
import { useRouter } from 'vue-router';
import { said } from '../../audit/said.ts';
import { ask } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { api, read } from '../client.ts';
import { useDraft } from '../draft.ts';
import { linkTo } from '../link.ts';
import { listPolls } from '../polls.ts';
import { tell } from '../told.ts';
import { loadWork, usePlace } from '../work.ts';
import { W } from '../words.ts';
import PollForm from './PollForm.vue';
import { bodyOf, emptyPoll, firstAssembly, type PollText } from './questions.ts';
import { T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const place = usePlace();
const router = useRouter();
const first = computed(() => firstAssembly(place.community.value?.name ?? ''));
/** An estate that has filed a vote has had its first assembly. */
const hasFiled = ask(async () => (await listPolls(community)).some(({ state }) => state === 'filed'));

interface Own extends PollText {
  /** Whether somebody has begun to write. */
  begun: boolean;
}
const own = useDraft<Own>(`poll/new/${community}`, { begun: false, ...emptyPoll() });
const { sending, problem, wrong, key, send } = useForm();

function electAgain(): void {
  const estate = place.community.value?.name ?? '';
  const title = said(`${estate}业主大会会议`, `Assembly of ${estate}`);
  Object.assign(own.fields, first.value, { title: title.zh, begun: true });
}

const create = (text: PollText): Promise<void> =>
  send(async () => {
    const body = bodyOf(text);
    const made = await read(api.POST('/api/v1/communities/{community}/polls', { params: { path: { community }, header: key(body) }, body }));
    own.clear();
    await loadWork();
    await router.replace(linkTo('items', community, made.id));
    tell(T.created);
  });
</script>

<template>
  <h1>{{ say(T.newHeading) }}</h1>
  <AskedPart v-if="!own.fields.begun" v-slot="{ value: isLater }" :asked="hasFiled">
    <FormProblem :problem="problem" />
    <div class="grid halves">
      <section v-if="!isLater" class="card">
        <h2>{{ say(T.first) }}</h2>
        <ol>
          <li v-for="question in first.questions" :key="question.key" lang="zh-CN">{{ question.title }}</li>
        </ol>
        <p class="soft">{{ say(T.firstNote) }}</p>
        <button type="button" class="button main" :disabled="sending" @click="create(first)">{{ say(T.firstGo) }}</button>
      </section>
      <section class="card">
        <h2>{{ say(T.other) }}</h2>
        <p class="soft">{{ say(T.otherNote) }}</p>
        <button type="button" class="button" :class="{ main: isLater }" @click="own.fields.begun = true">{{ say(T.otherGo) }}</button>
      </section>
      <section v-if="isLater" class="card">
        <h2>{{ say(T.again) }}</h2>
        <p class="soft">{{ say(T.againNote) }}</p>
        <button type="button" class="button" @click="electAgain">{{ say(T.againGo) }}</button>
      </section>
    </div>
  </AskedPart>
  <form v-else @submit.prevent="create(own.fields)">
    <FormProblem :problem="problem" />
    <PollForm v-model="own.fields" :wrong="wrong" />
    <div class="actions kept">
      <button type="submit" class="button main" :disabled="sending">{{ say(T.create) }}</button>
      <button type="button" class="button" @click="own.clear()">{{ say(W.cancel) }}</button>
    </div>
  </form>
</template>
