<script setup lang="ts">
/** Final notices that go up together: one print job, and one photo of each place. */
import { computed, shallowRef, useId } from 'vue';
import { ask, type Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import QrCode from '../../base/QrCode.vue';
import { hasPublicAddress } from '../../base/service.ts';
import { nameKind } from '../../public/notices/words.ts';
import { dayNamed, moment } from '../calendar.ts';
import { linkTo } from '../link.ts';
import { quiet, told } from '../told.ts';
import { loadWork } from '../work.ts';
import BatchDialog from './BatchDialog.vue';
import type { Due } from './due.ts';
import FinalText from './FinalText.vue';
import PlaceLine from './PlaceLine.vue';
import { readBoards } from './posting.ts';
import PrintButtons from './PrintButtons.vue';
import { hangBy, photosCount, postedAt, T } from './words.ts';

const { community, poll, notices, writes, posts } = defineProps<{
  community: string;
  poll: Schema<'Poll'>;
  notices: readonly Schema<'Notice'>[];
  /** Of the notice of the meeting. */
  due?: Due | undefined;
  writes: boolean;
  /** Whether the reader may record where it hangs. */
  posts: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();

const only = computed(() => (notices.length === 1 ? notices[0] : undefined));
const hasMeeting = computed(() => notices.some(({ kind }) => kind === 'meeting'));
const since = computed(() =>
  notices
    .flatMap(({ hung }) => hung?.since ?? [])
    .sort()
    .pop(),
);

const asked = ask(() => readBoards(community, notices));
const missing = computed(() => asked.value?.filter((board) => board.missing.length > 0) ?? []);
const done = computed(() => asked.value?.filter((board) => board.missing.length === 0) ?? []);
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
</script>

<template>
  <p v-if="only && only.corrected_by.length > 0" class="panel warn">{{ say(T.wasCorrected) }}</p>
  <div v-if="hasMeeting && poll.state === 'announced' && missing.length > 0" class="panel warn">
    <p><strong>{{ say(T.mustHang) }}</strong></p>
    <p v-if="due?.isOverdue">{{ say(T.lateForOpening) }}</p>
    <p v-else-if="due">{{ say(hangBy(dayNamed(due.day))) }}</p>
  </div>

  <section v-if="isPosted" class="card">
    <h2 class="is-good">✓ {{ say(T.allHang) }}</h2>
    <p v-if="since">{{ say(postedAt(moment(since))) }}</p>
    <RouterLink v-if="writes" class="button main" :to="linkTo('', community, poll.id)">{{
      say(T.toNextStep)
    }}</RouterLink>
  </section>

  <section v-if="writes" class="card">
    <h2>{{ say(T.printStep) }}</h2>
    <PrintButtons :community="community" :notices="notices" :main="done.length === 0" />
  </section>

  <section class="card">
    <h2>{{ say(writes ? T.hangStep : T.hangOnly) }}</h2>
    <AskedPart v-slot="{ value: boards }" :asked="asked">
      <p role="status"><strong>{{ say(photosCount(done.length, boards.length)) }}</strong></p>
      <template v-if="missing.length > 0">
        <div v-if="posts" class="to-phone">
          <QrCode v-if="hasPublicAddress()" :text="here" :label="say(T.toPhone)" />
          <div class="grow">
            <p>{{ say(T.hangNote) }}</p>
            <p v-if="missing.length > 1" class="picks">
              <input :id="batchId" class="unseen" type="file" accept="image/*" multiple @change="pickBatch" />
              <label :for="batchId" class="button">{{ say(T.batch) }}</label>
            </p>
          </div>
        </div>
        <p v-if="!only"><strong>{{ say(T.photoOfAll) }}</strong></p>
        <h3>{{ say(T.missing) }}</h3>
        <ul class="places">
          <PlaceLine
            v-for="board in missing"
            :key="board.place"
            v-bind="board"
            :is-round="!only"
            :posts="posts"
            @recorded="recorded"
          />
        </ul>
      </template>
      <FoldPart v-if="done.length > 0" :title="`${say(T.done)} (${done.length})`">
        <p v-if="posts" class="soft">{{ say(T.seeNote) }}</p>
        <ul class="places">
          <PlaceLine
            v-for="board in done"
            :key="board.place"
            v-bind="board"
            :is-round="!only"
            :posts="posts"
            @recorded="recorded"
          />
        </ul>
      </FoldPart>
    </AskedPart>
  </section>

  <BatchDialog v-if="batch.length > 0" :files="batch" :boards="missing" @close="closeBatch" />

  <FinalText v-if="only" :community="community" :notice="only" :writes="writes" />
  <template v-else>
    <p>{{ say(T.openAlone) }}</p>
    <ul class="list">
      <li v-for="{ id, kind, corrected_by: corrections } in notices" :key="id">
        <RouterLink :to="linkTo(`notices/${id}`, community, poll.id)">{{ say(nameKind(kind)) }}</RouterLink>
        <span v-if="corrections.length > 0" class="tag warn">{{ say(T.wasCorrected) }}</span>
      </li>
    </ul>
  </template>
</template>
