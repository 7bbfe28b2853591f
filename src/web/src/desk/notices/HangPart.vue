<script setup lang="ts">
/** A final notice: print it, then a line for each place where it has to hang, with its photo. */
import { computed, shallowRef, useId } from 'vue';
import { useRouter } from 'vue-router';
import { ask, type Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import QrCode from '../../base/QrCode.vue';
import { dayNamed, moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import NoticeText from '../parts/NoticeText.vue';
import { quiet, told } from '../told.ts';
import { readWhole } from '../whole.ts';
import { loadWork } from '../work.ts';
import BatchDialog from './BatchDialog.vue';
import { begin } from './begin.ts';
import type { Due } from './due.ts';
import PlaceLine from './PlaceLine.vue';
import PrintButtons from './PrintButtons.vue';
import { hangBy, photosCount, postedAt, T } from './words.ts';

type Posting = Schema<'Posting'>;

const { community, poll, notice, writes, posts } = defineProps<{
  community: string;
  poll: Schema<'Poll'>;
  notice: Schema<'Notice'>;
  /** Of the notice of the meeting. */
  due?: Due | undefined;
  writes: boolean;
  /** Whether the reader may record where it hangs. */
  posts: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();
const router = useRouter();
const path = { community, poll: poll.id };

/** The last record of each place. */
const asked = ask(async () => {
  const all = await readWhole((cursor) =>
    read(
      api.GET('/api/v1/communities/{community}/polls/{poll}/notices/{notice}/postings', {
        params: { path: { ...path, notice: notice.id }, query: { limit: 200, ...(cursor && { cursor }) } },
      }),
    ),
  );
  const last = new Map<string, Posting>();
  for (const own of all) if (own.at >= (last.get(own.place)?.at ?? '')) last.set(own.place, own);
  return last;
});
const hangs = (place: string): boolean => asked.value?.get(place)?.seen === 'hangs';
/** Nothing is said to be missing before the records are there. */
const missing = computed(() => (asked.value ? notice.places.filter((place) => !hangs(place)) : []));
const done = computed(() => notice.places.filter(hangs));
const isPosted = computed(() => asked.value !== undefined && missing.value.length === 0);

async function recorded(): Promise<void> {
  await asked.again();
  emit('changed');
  if (!isPosted.value) return;
  // That line asks to print and hang it.
  if (told.value?.words === T.frozenNow) quiet();
  window.scrollTo(0, 0);
  void loadWork();
}
const here = location.href;
const batchId = useId();
const batch = shallowRef<readonly File[]>([]);
function pickBatch(event: Event): void {
  const input = event.target as HTMLInputElement;
  batch.value = [...(input.files ?? [])];
  input.value = '';
}
async function closeBatch(): Promise<void> {
  batch.value = [];
  await recorded();
}

const { sending, problem, send } = useForm();
const correct = (): Promise<void> =>
  send(async () => {
    const made = await begin(path, { kind: 'correction', corrects: notice.digest ?? '' });
    await router.push(linkTo(`notices/${made.id}`, community, poll.id));
  });
</script>

<template>
  <p v-if="notice.corrected_by.length > 0" class="panel warn">{{ say(T.wasCorrected) }}</p>
  <div v-if="notice.kind === 'meeting' && poll.state === 'announced' && missing.length > 0" class="panel warn">
    <p><strong>{{ say(T.mustHang) }}</strong></p>
    <p v-if="due?.isOverdue">{{ say(T.lateForOpening) }}</p>
    <p v-else-if="due">{{ say(hangBy(dayNamed(due.day))) }}</p>
  </div>

  <section v-if="isPosted" class="card">
    <h2 class="is-good">✓ {{ say(T.allHang) }}</h2>
    <p v-if="notice.hung?.since">{{ say(postedAt(moment(notice.hung.since))) }}</p>
    <RouterLink v-if="writes" class="button main" :to="linkTo('', community, poll.id)">{{
      say(T.toNextStep)
    }}</RouterLink>
  </section>

  <section v-if="writes" class="card">
    <h2>{{ say(T.printStep) }}</h2>
    <PrintButtons :community="community" :notice="notice" :main="done.length === 0" />
  </section>

  <section class="card">
    <h2>{{ say(writes ? T.hangStep : T.hangOnly) }}</h2>
    <AskedPart v-slot="{ value: last }" :asked="asked">
      <p role="status"><strong>{{ say(photosCount(done.length, notice.places.length)) }}</strong></p>
      <template v-if="missing.length > 0">
        <div v-if="posts" class="to-phone">
          <QrCode :text="here" :label="say(T.toPhone)" />
          <div class="grow">
            <p>{{ say(T.hangNote) }}</p>
            <p v-if="missing.length > 1" class="picks">
              <input :id="batchId" class="unseen" type="file" accept="image/*" multiple @change="pickBatch" />
              <label :for="batchId" class="button">{{ say(T.batch) }}</label>
            </p>
          </div>
        </div>
        <h3>{{ say(T.missing) }}</h3>
        <ul class="places">
          <PlaceLine
            v-for="place in missing"
            :key="place"
            :path="{ ...path, notice: notice.id }"
            :place="place"
            :last="last.get(place)"
            :posts="posts"
            @recorded="recorded"
          />
        </ul>
      </template>
      <FoldPart v-if="done.length > 0" :title="`${say(T.done)} (${done.length})`">
        <p v-if="posts" class="soft">{{ say(T.seeNote) }}</p>
        <ul class="places">
          <PlaceLine
            v-for="place in done"
            :key="place"
            :path="{ ...path, notice: notice.id }"
            :place="place"
            :last="last.get(place)"
            :posts="posts"
            @recorded="recorded"
          />
        </ul>
      </FoldPart>
    </AskedPart>
  </section>

  <BatchDialog
    v-if="batch.length > 0"
    :path="{ ...path, notice: notice.id }"
    :files="batch"
    :places="missing"
    @close="closeBatch"
  />

  <FoldPart :title="say(T.text)">
    <NoticeText :kind="notice.kind" :parts="notice.parts" :relayed-by="notice.relayed_by" />
  </FoldPart>
  <p v-if="!writes"
    ><a :href="`/api/v1/public/notices/${notice.digest}/print`" target="_blank" rel="noopener">{{ say(T.print) }}</a></p
  >
  <FoldPart v-else :title="say(T.mistake)">
    <p>{{ say(T.mistakeNote) }}</p>
    <FormProblem :problem="problem" />
    <button type="button" class="button" :disabled="sending" @click="correct">{{ say(T.correct) }}</button>
  </FoldPart>
</template>
