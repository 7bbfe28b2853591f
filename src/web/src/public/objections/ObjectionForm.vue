<script setup lang="ts">
/** Objects to something that is published. */
import { Check } from 'lucide';
import { computed, reactive, ref } from 'vue';
import { json } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import { say } from '../../base/lang.ts';
import PrivacyNote from '../../base/parts/PrivacyNote.vue';
import type { Schema } from '../../base/asked.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { linkTo } from '../place.ts';
import { path, type Poll } from '../poll.ts';
import { objectable } from '../states.ts';
import { emptyStatement, readStatement } from './statement.ts';
import StatementFields from './StatementFields.vue';
import { ABOUT, W } from './words.ts';

const { poll, about: asked } = defineProps<{ poll: Poll; about: string }>();
type About = ReturnType<typeof objectable>[number];
const choices = computed(() => objectable(poll).map((value) => ({ value, name: say(ABOUT[value] ?? W.aboutWhat) })));

const about = ref<About | ''>(objectable(poll).find((own) => own === asked) ?? '');
const statement = reactive(emptyStatement());
const forget = keepDraft('objection', statement);
const number = ref<number>();
const { sending, problem, wrong, key, send } = useForm();

const submit = (): Promise<void> =>
  send(async () => {
    const body: Schema<'NewObjection'> = { about: about.value, ...readStatement(statement) };
    const taken = await json<Schema<'ObjectionTaken'>>(path('objections'), { body, headers: key(body) });
    forget();
    number.value = taken.number;
    window.scrollTo(0, 0);
  });
</script>

<template>
  <div v-if="number !== undefined" class="card" role="status">
    <div class="row lead"><span class="tile solid"><AppIcon :icon="Check" /></span><h2 class="grow">{{ say(W.taken) }}</h2></div>
    <p>{{ say(W.takenNumber) }} <b>{{ number }}</b></p>
    <p>{{ say(W.takenNext) }}</p>
    <a class="button" :href="linkTo('objections')">{{ say(W.list) }}</a>
  </div>
  <form v-else class="task" @submit.prevent="submit">
    <ChoiceField v-model="about" :label="say(W.aboutWhat)" :choices="choices" :wrong="wrong['about'] ?? ''" />
    <StatementFields :model-value="statement" :words="W" :wrong="wrong" is-own />
    <PrivacyNote />
    <FormProblem :problem="problem" />
    <div class="foot"><button type="submit" class="button main" :disabled="sending">{{ say(sending ? W.sending : W.send) }}</button></div>
  </form>
</template>
