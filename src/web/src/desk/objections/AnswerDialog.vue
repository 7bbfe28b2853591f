<script setup lang="ts">
/** Shows an objection and the form for its public answer. Opening the dialog is recorded in the audit log. */
import { computed, ref, shallowRef } from 'vue';
import { Refused } from '../../base/api.ts';
import { room } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { ABOUT, DECISIONS as NAMES, W as OBJECTION_TEXTS } from '../../public/objections/words.ts';
import { useAction } from '../action.ts';
import { api, readAll } from '../client.ts';
import { useDraft } from '../draft.ts';
import { linkTo } from '../link.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import FormActions from '../parts/FormActions.vue';
import { addressOf } from '../roll/flats.ts';
import { refuseFields } from '../validate.ts';
import { labelled } from '../words.ts';
import { usePlace } from '../work.ts';
import {
  DECISIONS,
  validateAnswer,
  parseNumbers,
  toAnswer,
  toAnswerFields,
  upholds,
  type Objection,
} from './answer.ts';
import CastDetails from './CastDetails.vue';
import FindingFields from './FindingFields.vue';
import RejectionWarning from './RejectionWarning.vue';
import StatementPart from './StatementPart.vue';
import { FOLLOW_UP_HINTS, nameObjection, TEXTS } from './words.ts';

const { community, poll, objection, canAnswer } = defineProps<{
  community: string;
  poll: string;
  objection: Objection;
  /** Whether the user can answer objections. */
  canAnswer: boolean;
}>();
const emit = defineEmits<{ close: []; done: [] }>();
const path = { community, poll, objection: objection.number };
const detailsQuery = useQuery(() =>
  api.POST('/api/v1/communities/{community}/polls/{poll}/objections/{objection}/look', { params: { path } }),
);

const flat = computed(() => {
  const details = detailsQuery.value;
  return details?.flat ? addressOf(details.flat) : details?.room;
});

const { poll: pollWork, roles } = usePlace();
const isSupervisor = computed(() => roles.value.includes('supervisor'));
const FLAT = bilingual('异议针对：', 'Flat concerned: ');
const ASK_SUPERVISOR = bilingual(
  '这一户的票是什么时候、怎么来的，只有监督人员能查。答复以前，可以请他们打开这条异议看一看。',
  'Only a supervisor can see when and by what method this flat voted. You can ask a supervisor to open this objection before you answer.',
);

/** The latest known version of the objection, which a colleague may have answered in the meantime. */
const current = shallowRef(objection);
const wasChangedElsewhere = computed(() => current.value !== objection);
const { fields, clear } = useDraft(`objection/${poll}/${objection.number}`, toAnswerFields(objection));
const otherNumbers = ref('');
const choices = computed(() => DECISIONS.map((value) => ({ value, name: t(NAMES[value] ?? TEXTS.decision) })));
const heading = computed(() => t(labelled(nameObjection(objection.number), ABOUT[objection.about] ?? TEXTS.heading)));

async function reloadObjection(): Promise<void> {
  const all = await readAll('/api/v1/communities/{community}/polls/{poll}/objections', { path: { community, poll } });
  current.value = all.find(({ number }) => number === objection.number) ?? current.value;
}

const [publish, { sending, problem, wrong }] = useAction(async () => {
  // Do not allow an answer until the objection's text has loaded.
  if (!detailsQuery.value) return;

  const numbers = parseNumbers(otherNumbers.value)?.filter((number) => number !== objection.number);
  const problems = [...validateAnswer(fields, objection.late)];
  if (!numbers) problems.push({ pointer: '/numbers', detail: t(TEXTS.numbersWrong) });
  refuseFields(OBJECTION_TEXTS.fix, problems);

  // Answer this objection first. The server rejects text that identifies this objector, and such text must not be
  // published under the other objections either.
  const params = { path, header: { 'If-Match': `"${current.value.version}"` } };
  const answer = toAnswer(fields, objection.late);
  try {
    await api.PUT('/api/v1/communities/{community}/polls/{poll}/objections/{objection}/answer', {
      params,
      body: answer,
    });
  } catch (reason) {
    if (reason instanceof Refused && reason.code === 'stale') await reloadObjection();
    throw reason;
  }

  if (numbers?.length) {
    const request = { params: { path: { community, poll } }, body: { numbers, answer } };
    try {
      await api.POST('/api/v1/communities/{community}/polls/{poll}/objection-answers', request);
    } catch (reason) {
      // Load the new version, so that a retry can replace the answer that was just saved.
      await reloadObjection();
      throw reason;
    }
  }

  clear();
  emit('done');
});
</script>

<template>
  <DialogFrame :heading="heading" @close="$emit('close')">
    <AskedPart v-slot="{ value }" :asked="detailsQuery">
      <StatementPart :statement="value" :at="objection.at" />
      <p v-if="value.flat">
        {{ t(FLAT) }}<b>{{ t(room(value.flat)) }}</b>
      </p>
      <template v-if="objection.about === 'ballot'">
        <CastDetails v-if="isSupervisor" :community="community" :poll="poll" :objection="objection.number" />
        <p v-else class="hint">{{ t(ASK_SUPERVISOR) }}</p>
      </template>
      <p v-if="canAnswer && objection.about === 'roll'">
        <RouterLink :to="linkTo(`roll/${encodeURIComponent(value.room)}`, community)">{{ t(TEXTS.flat) }}</RouterLink>
      </p>
    </AskedPart>
    <div v-if="wasChangedElsewhere && current.answer" class="panel warn" role="status">
      <p>{{ t(TEXTS.nowShown) }}</p>
      <p lang="zh-CN">{{ NAMES[current.answer.decision]?.zh }} · {{ current.answer.summary }}</p>
      <p class="text" lang="zh-CN">{{ current.answer.text }}</p>
    </div>
    <form v-if="canAnswer" novalidate @submit.prevent="publish">
      <ChoiceField
        v-model="fields.decision"
        class="inline"
        :label="t(TEXTS.decision)"
        :choices="choices"
        :wrong="wrong['decision']"
      />
      <p v-if="FOLLOW_UP_HINTS[objection.about] && !objection.late && upholds(fields.decision)" class="panel warn">
        {{ t(FOLLOW_UP_HINTS[objection.about]!) }}
      </p>
      <RejectionWarning
        v-if="fields.decision === 'rejected' && pollWork?.state === 'published'"
        :community="community"
        :poll="poll"
      />
      <FindingFields
        v-if="objection.late && upholds(fields.decision)"
        v-model:finding="fields.finding"
        v-model:voters="fields.voters"
        :community="community"
        :poll="poll"
        :objection="current"
        :flat="flat"
        :wrong="wrong"
      />
      <TextField
        v-model="fields.summary"
        :label="t(TEXTS.summary)"
        :hint="t(TEXTS.summaryHint)"
        :wrong="wrong['summary']"
      />
      <TextField
        v-model="fields.answer"
        :label="t(TEXTS.reply)"
        :hint="t(TEXTS.replyHint)"
        :lines="3"
        :most="2000"
        :wrong="wrong['answer']"
      />
      <details v-if="!objection.answer">
        <summary>{{ t(TEXTS.common) }}</summary>
        <TextField
          v-model="otherNumbers"
          :label="t(TEXTS.numbers)"
          :hint="t(TEXTS.numbersHint)"
          :wrong="wrong['numbers']"
        />
      </details>
      <FormProblem :problem="problem" />
      <p class="hint">{{ t(TEXTS.atOnce) }}</p>
      <FormActions
        :label="t(current.answer ? TEXTS.replace : TEXTS.publish)"
        :disabled="sending || !detailsQuery.value"
        @cancel="$emit('close')"
      />
    </form>
    <template v-else-if="current.answer">
      <h3>{{ t(labelled(TEXTS.answer, NAMES[current.answer.decision] ?? TEXTS.answer)) }}</h3>
      <p class="text" lang="zh-CN">{{ current.answer.text }}</p>
    </template>
  </DialogFrame>
</template>
