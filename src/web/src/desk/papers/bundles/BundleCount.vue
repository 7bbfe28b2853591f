<script setup lang="ts">
/** Opens the signed-in person's draft of the count or recount, and shows the screen for her part in it. */
import { computed, onBeforeUnmount, ref, watch } from 'vue';
import { useForm } from '../../../base/form.ts';
import AskedPart from '../../../base/parts/AskedPart.vue';
import FormProblem from '../../../base/parts/FormProblem.vue';
import { useQuery, type Schema } from '../../../base/query.ts';
import { service } from '../../../base/service.ts';
import { t } from '../../../i18n/index.ts';
import { api } from '../../client.ts';
import { NEXT } from '../../timeline/words.ts';
import { session, signOut } from '../../session.ts';
import { ALOUD, ELSEWHERE } from './aloud-words.ts';
import { countEntered, type CountMethod } from './bundle.ts';
import BundleEntry from './BundleEntry.vue';
import { openCountDraft, type CountDraft } from './count-draft.ts';
import CoverCheck from './CoverCheck.vue';
import { importEarlierDraft } from './earlier-draft.ts';
import { BUNDLES } from './words.ts';
import './bundles.css';

/** `waiting` is the reader while the typist works, and `lost` a typist whose entries are not in this browser. */
type Part = 'typing' | 'lost' | 'waiting' | 'handing_over' | 'confirming';

const { poll, papers } = defineProps<{ poll: Schema<'Poll'>; papers: Schema<'Papers'> }>();
defineEmits<{ submitted: [] }>();

const params = { path: { community: poll.community, poll: poll.id } };
const { origin } = window.location;
const chosenMethod = ref<CountMethod>();
/** Whether she has typed here, or has chosen to although there are entries elsewhere. */
const typesHere = ref(false);

/** The draft outlives each query, because it may hold ballots that the browser refused to store. */
let own: { key: string; draft: CountDraft; earlier: ReturnType<typeof importEarlierDraft> } | undefined;

const opened = useQuery(async () => {
  const [{ areas }, { pages }, { key, method, address, typist }] = await Promise.all([
    api.GET('/api/v1/communities/{community}/polls/{poll}/papers/areas', { params }),
    api.GET('/api/v1/communities/{community}/polls/{poll}/papers/layout', { params }),
    api.POST('/api/v1/communities/{community}/polls/{poll}/papers/draft-key', { params }),
  ]);

  if (own?.key !== key) {
    const draft = openCountDraft(poll.id, key, areas.length);
    own = { key, draft, earlier: importEarlierDraft(`count/${poll.id}/${session.me?.id}`, poll.items, draft) };
    if (own.earlier === 'imported') chosenMethod.value = 'independent';
  }

  const typed = typist?.key ? openCountDraft(poll.id, typist.key, areas.length) : undefined;
  return { ...own, areas, pages, method, address, typist, typed };
});
watch([() => papers.round, () => papers.entered.length], () => opened.again());

const method = computed(() => papers.method ?? chosenMethod.value ?? opened.value?.method ?? 'read_aloud');
const hasEntries = computed(() => countEntered(opened.value?.draft.bundles ?? []) > 0);
const lastRestart = computed(() =>
  papers.recount || papers.method ? undefined : papers.begun_anew[papers.begun_anew.length - 1],
);

const part = computed<Part>(() => {
  if (papers.method === 'read_aloud') return papers.own_step ? 'handing_over' : 'confirming';
  if (!opened.value || hasEntries.value || typesHere.value) return 'typing';

  const { address, draft, typist } = opened.value;
  if (address && draft.isNew) return 'lost';
  return typist && method.value === 'read_aloud' ? 'waiting' : 'typing';
});

async function describeDraft(chosen: CountMethod): Promise<void> {
  const body = hasEntries.value ? { method: chosen, address: origin } : { method: chosen };
  await api.POST('/api/v1/communities/{community}/polls/{poll}/papers/draft', { params, body });
  chosenMethod.value = chosen;
}

watch(hasEntries, (has) => {
  if (!has) return;

  typesHere.value = true;
  // A failure must not interrupt the typing. The request is repeated when the screen is next opened.
  if (opened.value?.address !== origin) describeDraft(method.value).catch(() => undefined);
});

const { problem, send } = useForm();

const synchronize = (event: StorageEvent): void => opened.value?.draft.synchronize(event);
window.addEventListener('storage', synchronize);
onBeforeUnmount(() => window.removeEventListener('storage', synchronize));
</script>

<template>
  <AskedPart v-slot="{ value: { key, areas, pages, draft, earlier, address, typist, typed } }" :asked="opened">
    <p v-if="poll.id === service.tourPoll" class="panel warn">{{ t(NEXT.demoCounts) }}</p>
    <p v-if="earlier" class="panel warn">{{ t(BUNDLES[earlier]) }}</p>
    <p v-if="draft.unsaved.size > 0" class="panel bad" role="alert">
      {{ t(method === 'read_aloud' ? ALOUD.unsaved : BUNDLES.unsaved) }}
    </p>
    <p v-if="draft.damaged.size > 0" class="panel bad" role="alert">
      {{ t(BUNDLES.damaged) }}{{ [...draft.damaged].map((index) => index + 1).join(', ') }}
    </p>
    <p v-if="lastRestart && method === 'read_aloud'" class="panel warn">
      {{ t(ALOUD.sentBack) }}<b lang="zh-CN">{{ lastRestart.reason }}</b>
    </p>
    <FormProblem :problem="problem" />
    <BundleEntry
      v-if="part === 'typing'"
      :key="key"
      :poll="poll"
      :papers="papers"
      :areas="areas"
      :draft="draft"
      :method="method"
      :pages="pages"
      @choose="(chosen) => send(() => describeDraft(chosen))"
      @submitted="$emit('submitted')"
    />
    <section v-else-if="part === 'handing_over'" class="card count-submit">
      <h2>{{ t(ALOUD.submitted) }}</h2>
      <p>{{ t(ALOUD.handOver) }}</p>
      <button type="button" class="button main" @click="send(signOut)">{{ t(ALOUD.signOutForReader) }}</button>
    </section>
    <section v-else-if="part === 'lost'" class="card count-submit">
      <h2>{{ t(ELSEWHERE.own) }}</h2>
      <p>{{ t(ELSEWHERE.explain(address, origin)) }}</p>
      <button type="button" class="button" @click="typesHere = true">{{ t(ELSEWHERE.startOver) }}</button>
    </section>
    <section v-else-if="part === 'waiting' && typist" class="card count-submit">
      <h2>{{ t(ALOUD.typing(typist.name)) }}</h2>
      <p v-if="papers.differences.length > 0" class="panel warn">{{ t(ALOUD.differ) }}</p>
      <p>{{ t(ALOUD.wait) }}</p>
      <p class="actions">
        <button type="button" class="button main" @click="send(signOut)">{{ t(ALOUD.signOutForTypist) }}</button>
        <button type="button" class="button" @click="typesHere = true">{{ t(ALOUD.takeOver) }}</button>
      </p>
    </section>
    <template v-else-if="typist && !opened.waiting">
      <CoverCheck
        v-if="typed && !typed.isNew"
        :poll="poll"
        :papers="papers"
        :areas="areas"
        :typed="typed.bundles"
        :draft="draft"
        :typist-name="typist.name"
        @submitted="$emit('submitted')"
      />
      <section v-else class="card count-submit">
        <h2>{{ t(ELSEWHERE.typist(typist.name)) }}</h2>
        <p>{{ t(ELSEWHERE.explain(typist.address, origin)) }}</p>
        <p>{{ t(ELSEWHERE.restart) }}</p>
      </section>
    </template>
  </AskedPart>
</template>
