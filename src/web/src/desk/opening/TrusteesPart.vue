<script setup lang="ts">
/**
 * Shows each trustee's progress in the key ceremony or the count. The chair can copy reminders and exchange files
 * with trustees who work offline.
 */
import { computed, ref, watch } from 'vue';
import { takeFiles } from '../../base/chosen-files.ts';
import { useForm } from '../../base/form.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import OfflinePage from '../../base/parts/OfflinePage.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { saveBytes } from '../../base/save.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { BOARD_FORMAT, boardOf, fileOf, findPendingRound, type Colleague } from '../../trustee/board.ts';
import { STANDINGS } from '../../trustee/standings.ts';
import { saveFullRecord } from '../exact-figures.ts';
import { linkTo } from '../link.ts';
import CopyButton from '../parts/CopyButton.vue';
import { useRepeat } from '../repeat.ts';
import { session } from '../session.ts';
import { readTeam } from '../team/team.ts';
import { TEXTS as TEAM } from '../team/words.ts';
import { tell } from '../told.ts';
import { uploadTrusteeFile, linkOf, makeLink } from './links.ts';
import type { Trustees } from './steps.ts';
import { askTrustee, type Task } from './trustee-words.ts';
import { TEXTS } from './words.ts';
import './opening.css';

const { community, poll, title, table, count, mayManage, needsLinks } = defineProps<{
  community: string;
  poll: string;
  title: string;
  table: Trustees;
  /** The progress of the count, available once voting has ended. */
  count?: Schema<'CountShown'>;
  /** Whether the user may manage the trustees' links and upload their files. */
  mayManage: boolean;
  /** Whether the trustees may not have been sent their links yet. */
  needsLinks?: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();

/** Trustees on the team open their page from their own account, so they need no link. */
const team = useQuery(async () => (await readTeam(community, poll)).filter((member) => member.is_trustee));
const isTeam = computed(() => Boolean(team.value?.length));
const ownTrusteeNumber = computed(() => team.value?.find(({ account }) => account === session.me?.id)?.place);
watch(
  () => table,
  () => team.again(),
);

const boardFor = (place: number) => boardOf({ poll, title, place, table }, count);
const board = computed(() => boardFor(0));

function findPendingTask(trustee: Colleague): Task | undefined {
  if (count?.stage === 'signing') return trustee.signature ? undefined : count.stage;
  if (count?.stage === 'decrypting') return trustee.shared ? undefined : count.stage;
  return ([1, 2, 3] as const)[findPendingRound(board.value, trustee) - 1];
}

const rows = computed(() =>
  board.value.trustees.map((trustee) => {
    const task = findPendingTask(trustee);
    const completedLabel = trustee.shared
      ? STANDINGS.shared
      : trustee.signature
        ? STANDINGS.signed
        : count
          ? STANDINGS.signing
          : STANDINGS.given;

    const link = linkOf(poll, trustee.place);
    return {
      ...trustee,
      task,
      link,
      /** The link of a trustee who has begun is only replaced on request, because they may be using it. */
      needsNewLink: !link && task === 1,
      status: task ? STANDINGS[task] : completedLabel,
      words: task ? t(askTrustee(trustee.name, title, task, link, Boolean(trustee.member))) : '',
    };
  }),
);

const pendingNames = computed(() => rows.value.filter(({ task }) => task).map(({ name }) => name));
const reminder = computed(() => {
  if (isTeam.value) return TEAM.askToSignIn;
  return needsLinks ? TEXTS.sendLinks : TEXTS.call;
});
const thresholdSummary = computed(() => {
  const total = rows.value.length;
  const required = board.value.threshold + rows.value.filter(({ member }) => !member).length;
  return bilingual(
    `一共 ${total} 位，开票要 ${required} 位到场。`,
    `Trustees: ${total}. Needed at the count: ${required}.`,
  );
});

// Poll for updates, because the trustees work on their own devices while the chair watches.
useRepeat(
  () => Boolean(count) || !table.list,
  () => emit('changed'),
);

/** The trustee whose text is shown for copying by hand, because the browser refused to copy it. */
const uncopiedPlace = ref<number>();
const { sending, problem, wrong, send } = useForm();
const uploadFile = (trustee: Colleague, event: Event): Promise<void> =>
  send(async () => {
    const [file] = takeFiles(event);
    const task = findPendingTask(trustee);
    if (!file || !task) return;

    await uploadTrusteeFile(community, poll, trustee.place, task, file);
    tell(bilingual(`收下了${trustee.name}的文件`, `Received ${trustee.name}’s file`));
    emit('changed');
  });

async function renewLink({ place }: Colleague): Promise<boolean> {
  const previous = linkOf(poll, place);
  await send(async () => void (await makeLink(community, poll, place)));
  return linkOf(poll, place) !== previous;
}

function labelCopyButton({ link, needsNewLink }: { link: string | undefined; needsNewLink: boolean }): Bilingual {
  if (needsNewLink) return TEXTS.copyNewLink;
  return link ? TEXTS.copyLink : TEXTS.copyReminder;
}

/**
 * Downloads the state that the offline trustee page needs. The number in the file name increases with each
 * submission, so that the latest file is easy to identify.
 */
function saveBoard({ place, name }: Colleague): void {
  const number = 1 + table.messages.length + (count ? 1 : 0) + rows.value.filter(({ signature }) => signature).length;
  const file: Bilingual = bilingual(`给${name}-${number}.json`, `for-${name}-${number}.json`);
  saveBytes(new Blob([JSON.stringify({ format: BOARD_FORMAT, ...boardFor(place) })]), t(file));
}

/** The last round that all trustees have completed, or 0 if there is none. */
const completedRound = computed(
  () =>
    [0, 1, 2].filter(
      (round) => table.threshold && rows.value.every(({ member, messages }) => !member || messages[round]),
    ).length,
);

/** Downloads the completed round's messages with the file names that the command-line tool expects. */
function saveRound(): void {
  for (const { member, messages } of rows.value)
    if (member) saveBytes(new Blob([messages[completedRound.value - 1] ?? '']), fileOf(completedRound.value, member));
}

const saveRoundLabel = computed(() =>
  bilingual(
    `给用命令行程序的保管人：存下第 ${completedRound.value} 轮的文件`,
    `For command-line trustees: save the files for round ${completedRound.value}`,
  ),
);
</script>

<template>
  <p>{{ t(thresholdSummary) }}</p>
  <p v-if="pendingNames.length > 0" class="panel warn">
    {{ t(reminder) }}<strong lang="zh-CN">{{ pendingNames.join('、') }}</strong>
  </p>
  <p v-else-if="table.list && !count" class="is-good">✓ {{ t(TEXTS.allDid) }}</p>
  <FormProblem :problem="problem" />
  <p v-for="(message, field) in wrong" :key="field" class="complaint">✗ {{ message }}</p>
  <ul class="lines trustees">
    <li v-for="trustee in rows" :key="trustee.place">
      <strong lang="zh-CN">{{ trustee.name }}</strong>
      <span :class="trustee.task ? 'tag' : 'is-good'">{{ t(trustee.status) }}</span>
      <RouterLink
        v-if="trustee.task && trustee.place === ownTrusteeNumber"
        class="small-button"
        :to="linkTo('team/key', community, poll)"
      >
        {{ t(TEAM.myKey) }}
      </RouterLink>
      <CopyButton
        v-if="mayManage && trustee.task && !isTeam"
        class="small-button"
        :text="trustee.words"
        :prepare="trustee.needsNewLink ? () => renewLink(trustee) : undefined"
        :disabled="sending"
        @failed="uncopiedPlace = trustee.place"
      >
        {{ t(labelCopyButton(trustee)) }}
      </CopyButton>
      <p v-if="uncopiedPlace === trustee.place" class="panel words">{{ trustee.words || trustee.link }}</p>
    </li>
  </ul>
  <template v-if="mayManage">
    <FoldPart :title="t(TEXTS.byFiles)">
      <p>{{ t(TEXTS.byFilesHow) }} <template v-if="completedRound > 0 && !count">{{ t(TEXTS.lastRound) }}</template></p>
      <OfflinePage name="yepiao-trustee.html" />
      <p v-if="count">
        <button type="button" class="quiet" :disabled="sending" @click="send(() => saveFullRecord(community, poll))">
          {{ t(TEXTS.sendRecord) }}
        </button>
      </p>
      <ul class="lines trustees files">
        <li v-for="trustee in rows" :key="trustee.place">
          <strong lang="zh-CN">{{ trustee.name }}</strong>
          <button type="button" class="small-button" @click="saveBoard(trustee)">{{ t(TEXTS.saveBoard) }}</button>
          <label v-if="trustee.task" class="small-button file">
            <input type="file" :disabled="sending" @change="uploadFile(trustee, $event)" />{{ t(TEXTS.takeFile) }}
          </label>
        </li>
      </ul>
      <p v-if="completedRound > 0 && !count">
        <button type="button" class="small-button" @click="saveRound">{{ t(saveRoundLabel) }}</button>
      </p>
    </FoldPart>
    <FoldPart :title="t(TEXTS.link)">
      <p>{{ t(TEXTS.linkNote) }}</p>
      <ul class="lines trustees">
        <li v-for="trustee in rows" :key="trustee.place">
          <strong lang="zh-CN">{{ trustee.name }}</strong>
          <CopyButton
            class="small-button"
            :text="trustee.link ?? ''"
            :prepare="() => renewLink(trustee)"
            :disabled="sending"
            @failed="uncopiedPlace = trustee.place"
          >
            {{ t(TEXTS.copyNewLink) }}
          </CopyButton>
        </li>
      </ul>
    </FoldPart>
  </template>
</template>
