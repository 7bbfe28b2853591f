<script setup lang="ts">
/**
 * Strikes off candidates who withdraw or cannot serve (退出和除名). The ballot cannot change after the announcement, so
 * their names stay on it, but they cannot win a seat.
 */
import { computed, ref, watch } from 'vue';
import type { Form } from '../../base/form.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { CAUSES, struckSaid } from '../../base/struck.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import NewsButton from '../news/NewsButton.vue';
import { describeStrikes } from '../news/texts.ts';
import { TEXTS as NEWS_TEXTS } from '../news/words.ts';
import MisprintDialog from '../notices/MisprintDialog.vue';
import FormDialog from '../parts/FormDialog.vue';
import { labelled } from '../words.ts';

const { poll } = defineProps<{ poll: Schema<'Poll'>; isChair: boolean }>();
const emit = defineEmits<{ done: [] }>();

const TEXTS = {
  heading: bilingual('候选人退出或不能任职', 'Candidates who withdraw or are ineligible to serve'),
  hint: bilingual(
    '选票已经定下，名字留在选票上。登记以后不能当选，由得票在后的依次递补，不能撤回。登记好以后，请印出来张贴。',
    'The name stays on the ballot, but the seat goes to the next candidate by votes. This cannot be undone. Print and post a notice afterwards.',
  ),
  strike: bilingual('登记退出或除名', 'Strike off'),
  misprint: bilingual('名字印错了', 'Misprinted name'),
  cause: bilingual('什么情况', 'What happened'),
  reason: bilingual('原因', 'Reason'),
  reasonHint: bilingual(
    '会公布，并写进选举档案。不要写身份证号、电话和病情。',
    'This is published and included in the record. Do not include ID numbers, phone numbers or medical details.',
  ),
};

const candidates = computed(() => poll.items.flatMap((item) => (item.type === 'committee' ? item.candidates : [])));
/** The names as they appear on the ballot, which adds the building if two candidates share a name. */
const labels = computed(() =>
  candidates.value.map(({ name, building }) =>
    candidates.value.filter((other) => other.name === name).length > 1 ? `${name}（${building}）` : name,
  ),
);
const findStrike = (index: number) => poll.struck.find(({ candidate }) => candidate === index);

const misprintedIndex = ref<number>();
const misprinted = computed(() => candidates.value[misprintedIndex.value ?? -1]);

const selectedIndex = ref<number>();
const cause = ref<'' | 'withdrew' | 'ineligible' | 'died'>('');
const reason = ref('');
watch(selectedIndex, () => {
  cause.value = '';
  reason.value = '';
});

async function strike(key: Form['key']): Promise<void> {
  const candidate = selectedIndex.value;
  if (candidate === undefined) return;

  const body = {
    name: labels.value[candidate] ?? '',
    cause: cause.value as Schema<'StrikeCause'>,
    ...(reason.value.trim() && { reason: reason.value }),
  };
  const params = { path: { community: poll.community, poll: poll.id, candidate } };
  await api.POST('/api/v1/communities/{community}/polls/{poll}/candidates/{candidate}/strike', {
    params,
    body,
    headers: key({ candidate, body }),
  });
  selectedIndex.value = undefined;
  emit('done');
}
</script>

<template>
  <section class="card">
    <h2>{{ t(TEXTS.heading) }}</h2>
    <p>{{ t(TEXTS.hint) }}</p>
    <div v-if="poll.struck.length > 0" class="panel">
      <p>{{ t(NEWS_TEXTS.why) }}</p>
      <NewsButton :write="() => describeStrikes(poll)" :poll="poll.id" main />
    </div>
    <ul class="list">
      <li v-for="(name, index) in labels" :key="name">
        <span class="grow" lang="zh-CN">{{ name }}</span>
        <button
          v-if="isChair && !findStrike(index)"
          type="button"
          class="small-button"
          @click="misprintedIndex = index"
        >
          {{ t(TEXTS.misprint) }}<span class="unseen" lang="zh-CN">
            {{ ' ' }}{{ name }}
          </span>
        </button>
        <strong v-if="findStrike(index)">{{ t(struckSaid(findStrike(index)!)) }}</strong>
        <button v-else-if="isChair" type="button" class="small-button" @click="selectedIndex = index">
          {{ t(TEXTS.strike) }}<span class="unseen" lang="zh-CN">
            {{ ' ' }}{{ name }}
          </span>
        </button>
      </li>
    </ul>
    <MisprintDialog
      v-if="misprinted && misprintedIndex !== undefined"
      :poll="poll"
      :candidate="misprinted"
      :number="misprintedIndex + 1"
      @close="misprintedIndex = undefined"
    />
    <FormDialog
      v-if="selectedIndex !== undefined"
      v-slot="{ wrong }"
      :heading="t(labelled(TEXTS.strike, labels[selectedIndex] ?? ''))"
      :submit="strike"
      :button="t(TEXTS.strike)"
      danger
      @close="selectedIndex = undefined"
    >
      <p class="panel warn">{{ t(TEXTS.hint) }}</p>
      <ChoiceField
        v-model="cause"
        :label="t(TEXTS.cause)"
        :choices="(['withdrew', 'ineligible', 'died'] as const).map((value) => ({ value, name: t(CAUSES[value]!) }))"
        :wrong="wrong['cause']"
      />
      <TextField
        v-model="reason"
        :label="t(TEXTS.reason)"
        :hint="t(TEXTS.reasonHint)"
        :wrong="wrong['reason']"
        :optional="cause === 'withdrew'"
      />
    </FormDialog>
  </section>
</template>
