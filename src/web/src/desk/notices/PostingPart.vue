<script setup lang="ts">
/** Helps staff post final notices together, with one print job and one photo per location. */
import { computed, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { takeFiles } from '../../base/chosen-files.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import QrCode from '../../base/QrCode.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { nameKind } from '../../public/notices/words.ts';
import { dayNamed, moment } from '../calendar.ts';
import { linkTo } from '../link.ts';
import { quiet, told } from '../told.ts';
import { loadWork, usePlace } from '../work.ts';
import DroppedPlaces from './DroppedPlaces.vue';
import DropPlaceDialog from './DropPlaceDialog.vue';
import type { Due } from './due.ts';
import FinalText from './FinalText.vue';
import { matchPlaces } from './match.ts';
import PlaceLine from './PlaceLine.vue';
import { readBoards, type Board } from './posting.ts';
import PrintButtons from './PrintButtons.vue';
import { describePhotoMismatch, describePostingDeadline, photosCount, postedAt, TEXTS } from './words.ts';

const { community, poll, notices, canEdit, canPost } = defineProps<{
  community: string;
  poll: Schema<'Poll'>;
  notices: readonly Schema<'Notice'>[];
  /** The deadline for posting the meeting notice. */
  due?: Due | undefined;
  /** Whether to start printing without another click. */
  printsAtOnce?: boolean;
  canEdit: boolean;
  /** Whether the user can record postings. */
  canPost: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();

const singleNotice = computed(() => (notices.length === 1 ? notices[0] : undefined));
const hasMeeting = computed(() => notices.some(({ kind }) => kind === 'meeting'));
const needsChoices = computed(() => poll.posts_choices && notices.some(({ kind }) => kind === 'result'));
const postedSince = computed(() =>
  notices
    .flatMap(({ hung }) => hung?.since ?? [])
    .sort()
    .pop(),
);

const boardsQuery = useQuery(() => readBoards(community, notices));
const pendingBoards = computed(() => boardsQuery.value?.filter((board) => board.missing.length > 0) ?? []);
const completedBoards = computed(() => boardsQuery.value?.filter((board) => board.missing.length === 0) ?? []);
const isPosted = computed(() => boardsQuery.value !== undefined && pendingBoards.value.length === 0);

async function onPostingRecorded(): Promise<void> {
  await boardsQuery.again();
  emit('changed');
  if (!isPosted.value) return;

  // Dismiss the message that asks the user to print and post the notice.
  if (told.value?.words === TEXTS.frozenNow) quiet();
  window.scrollTo(0, 0);
  void loadWork();
}

const { hasRole } = usePlace();
const isChair = computed(() => canEdit && hasRole('chair'));
const boardToDrop = shallowRef<Board>();
const placesKey = computed(() => JSON.stringify(notices.map(({ places }) => places)));
const initialPlacesKey = placesKey.value;
watch(placesKey, () => Promise.all([boardsQuery.again(), loadWork()]));

function onPlaceDropped(): void {
  boardToDrop.value = undefined;
  emit('changed');
}

const pageUrl = location.href;
const lines = useTemplateRef<{ place: string; upload: (photo?: File) => Promise<void> }[]>('lines');
const isSendingBatch = ref(false);
const batchNote = shallowRef<Bilingual>();

async function uploadBatch(event: Event): Promise<void> {
  // The order in which the photos were taken follows the photographer's route from board to board.
  const photos = takeFiles(event).sort((one, other) => one.lastModified - other.lastModified);
  const places = matchPlaces(
    photos.map(({ name }) => name),
    pendingBoards.value.map(({ place }) => place),
  );
  batchNote.value = places ? TEXTS.batchCheck : describePhotoMismatch(photos.length, pendingBoards.value.length);
  if (!places) return;

  isSendingBatch.value = true;
  for (const [index, place] of places.entries())
    await lines.value?.find((line) => line.place === place)?.upload(photos[index]);
  await onPostingRecorded();
  isSendingBatch.value = false;
}
</script>

<template>
  <p v-if="singleNotice && singleNotice.corrected_by.length > 0" class="panel warn">{{ t(TEXTS.wasCorrected) }}</p>
  <div v-if="hasMeeting && poll.state === 'announced' && pendingBoards.length > 0" class="panel warn">
    <p><strong>{{ t(TEXTS.mustHang) }}</strong></p>
    <p v-if="due?.isOverdue">{{ t(TEXTS.lateForOpening) }}</p>
    <p v-else-if="due">{{ t(describePostingDeadline(dayNamed(due.day))) }}</p>
  </div>

  <p v-if="needsChoices && pendingBoards.length > 0" class="panel warn">{{ t(TEXTS.postChoices) }}</p>

  <section v-if="isPosted" class="card">
    <h2 class="is-good">✓ {{ t(TEXTS.allHang) }}</h2>
    <p v-if="postedSince">{{ t(postedAt(moment(postedSince))) }}</p>
    <RouterLink v-if="canEdit" class="button main" :to="linkTo('', community, poll.id)">
      {{ t(TEXTS.toNextStep) }}
    </RouterLink>
  </section>

  <section v-if="canEdit" class="card">
    <h2>{{ t(TEXTS.printStep) }}</h2>
    <PrintButtons
      v-if="boardsQuery.value || boardsQuery.problem"
      :key="placesKey"
      :community="community"
      :notices="notices"
      :main="completedBoards.length === 0"
      :prints-at-once="printsAtOnce && placesKey === initialPlacesKey"
    />
  </section>

  <section class="card">
    <h2>{{ t(canEdit ? TEXTS.hangStep : TEXTS.hangOnly) }}</h2>
    <AskedPart v-slot="{ value: boards }" :asked="boardsQuery">
      <p role="status"><strong>{{ t(photosCount(completedBoards.length, boards.length)) }}</strong></p>
      <template v-if="pendingBoards.length > 0">
        <div v-if="canPost" class="to-phone">
          <QrCode v-if="hasPublicAddress()" :text="pageUrl" :label="t(TEXTS.toPhone)" />
          <div class="grow">
            <p>{{ t(TEXTS.hangNote) }}</p>
            <label v-if="pendingBoards.length > 1" class="button file">
              {{ t(TEXTS.batch) }}<input type="file" accept="image/*" multiple :disabled="isSendingBatch" @change="uploadBatch" />
            </label>
          </div>
        </div>
        <p v-if="!singleNotice"><strong>{{ t(TEXTS.photoOfAll) }}</strong></p>
      </template>
      <p v-if="batchNote" class="panel warn" role="alert">{{ t(batchNote) }}</p>
      <ul class="places">
        <PlaceLine
          v-for="board in [...pendingBoards, ...completedBoards]"
          :key="board.place"
          ref="lines"
          v-bind="board"
          :can-drop="isChair && !board.last && boards.length > 1"
          :is-round="!singleNotice"
          :can-post="canPost"
          @recorded="onPostingRecorded"
          @drop="boardToDrop = board"
        />
      </ul>
      <p v-if="canPost && completedBoards.length > 0" class="soft">{{ t(TEXTS.seeNote) }}</p>
    </AskedPart>
    <DroppedPlaces :community="community" :notices="notices" :can-restore="isChair" @restored="emit('changed')" />
  </section>

  <DropPlaceDialog v-if="boardToDrop" :board="boardToDrop" @close="boardToDrop = undefined" @done="onPlaceDropped" />

  <FinalText v-if="singleNotice" :community="community" :notice="singleNotice" :can-edit="canEdit" />
  <template v-else>
    <p>{{ t(TEXTS.openAlone) }}</p>
    <ul class="list">
      <li v-for="{ id, kind, corrected_by: corrections } in notices" :key="id">
        <RouterLink :to="linkTo(`notices/${id}`, community, poll.id)">{{ t(nameKind(kind)) }}</RouterLink>
        <span v-if="corrections.length > 0" class="tag warn">{{ t(TEXTS.wasCorrected) }}</span>
      </li>
    </ul>
  </template>
</template>
