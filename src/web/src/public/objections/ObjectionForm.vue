<script setup lang="ts">
/** Objects to something that is published. */
import { Check } from 'lucide';
import { computed, reactive, ref } from 'vue';
import { said } from '../../audit/said.ts';
import { json } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import { room } from '../../base/figures.ts';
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
import { readObjectionLink } from './flat.ts';
import { beginStatement, describeWhatFollows, sendAs, useSender } from './sender.ts';
import StatementFields from './StatementFields.vue';
import { ABOUT, W } from './words.ts';

const { poll, about: link } = defineProps<{ poll: Poll; about: string }>();
const { about: asked, isOwn, flat } = readObjectionLink(link);
type About = ReturnType<typeof objectable>[number];
const choices = computed(() => objectable(poll).map((value) => ({ value, name: say(ABOUT[value] ?? W.aboutWhat) })));

const about = ref<About | ''>(objectable(poll).find((own) => own === asked) ?? '');
const flatName = flat && room(flat);
const sender = useSender(poll.community);
const statement = reactive(beginStatement(poll.community));
if (flatName && isOwn) statement.room = say(flatName);
if (flatName && asked === 'ballot') {
  const denial = isOwn ? said('我没有投过票', 'I did not vote') : said('这一户不可能投票', 'that household cannot have voted');
  statement.text = say(said(`参加名单上有 ${flatName.zh}，但${denial.zh}。请核查。`, `The list of participants includes ${flatName.en}, but ${denial.en}. Please look into it.`));
}
// What was written about another flat must not replace what is filled in.
const forget = keepDraft(flat ? `objection.${link}` : 'objection', statement);
const FLAT = said('异议针对：', 'About the flat: ');
const number = ref<number>();
const { sending, problem, wrong, key, send } = useForm();

const submit = (): Promise<void> =>
  send(async () => {
    // An owner who has rewritten their own flat means the new one.
    const isAboutFlat = !isOwn || sender.owner !== undefined || [flatName?.zh, flatName?.en].includes(statement.room);
    const taken = await sender.send(statement, (written, headers) => {
      const body: Schema<'NewObjection'> = { about: about.value, ...written, ...(flat && isAboutFlat && { flat }) };
      return json<Schema<'ObjectionTaken'>>(path('objections'), { body, headers: { ...headers, ...key(body) } });
    });
    forget();
    number.value = taken.number;
    window.scrollTo(0, 0);
  });
</script>

<template>
  <div v-if="number !== undefined" class="card" role="status">
    <div class="row lead"><span class="tile solid"><AppIcon :icon="Check" /></span><h2 class="grow">{{ say(W.taken) }}</h2></div>
    <p>{{ say(W.takenNumber) }} <b>{{ number }}</b></p>
    <p>{{ say(describeWhatFollows('objection', sender, statement)) }}</p>
    <a v-if="sender.owner" class="button" :href="`/e/${poll.community}#/issues/poll/${poll.id}/${number}`">{{ say(W.seeOwn) }}</a>
    <a class="button" :href="linkTo('objections')">{{ say(W.list) }}</a>
  </div>
  <form v-else class="task" @submit.prevent="submit">
    <p v-if="flatName && !isOwn">{{ say(FLAT) }}<b>{{ say(flatName) }}</b></p>
    <ChoiceField v-model="about" :label="say(W.aboutWhat)" :choices="choices" :wrong="wrong['about'] ?? ''" />
    <StatementFields :model-value="statement" :words="W" :wrong="wrong" :sender="sender" />
    <PrivacyNote />
    <FormProblem :problem="problem" />
    <div class="foot"><button type="submit" class="button main" :disabled="sending">{{ say(sending ? W.sending : sender.owner ? sendAs(sender.owner.name) : W.send) }}</button></div>
  </form>
</template>
