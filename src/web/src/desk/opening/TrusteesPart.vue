<script setup lang="ts">
/**
 * The trustees, in the key ceremony and in the count: who has done what, whom to remind and with which words, and files
 * for those without a network.
 */
import { computed, ref, watch } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import OfflinePage from '../../base/parts/OfflinePage.vue';
import { saveBytes } from '../../base/save.ts';
import { BOARD_FORMAT, boardOf, fileOf, owedRound, type Colleague } from '../../trustee/board.ts';
import { STANDINGS } from '../../trustee/standings.ts';
import { linkTo } from '../link.ts';
import CopyButton from '../parts/CopyButton.vue';
import { useRepeat } from '../repeat.ts';
import { session } from '../session.ts';
import { readTeam } from '../team/team.ts';
import { T as TEAM } from '../team/words.ts';
import { tell } from '../told.ts';
import { handIn, linkOf, makeLink } from './links.ts';
import type { Trustees } from './steps.ts';
import { askTrustee, type Task } from './trustee-words.ts';
import { T } from './words.ts';
import './opening.css';

const { community, poll, title, table, count, leads, needsLinks } = defineProps<{
  community: string;
  poll: string;
  title: string;
  table: Trustees;
  /** Once the voting has ended. */
  count?: Schema<'CountShown'>;
  /** Whether the reader can act for the trustees. */
  leads: boolean;
  /** Whether the trustees may not have been sent their links yet. */
  needsLinks?: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();

/** Trustees on the team open their page from their own account, so they need no link. */
const team = ask(async () => (await readTeam(community, poll)).filter((member) => member.is_trustee));
const isTeam = computed(() => Boolean(team.value?.length));
const ownPlace = computed(() => team.value?.find(({ account }) => account === session.me?.id)?.place);
watch(
  () => table,
  () => team.again(),
);

const boardFor = (place: number) => boardOf({ poll, title, place, table }, count);
const board = computed(() => boardFor(0));

function taskOf(own: Colleague): Task | undefined {
  if (count?.stage === 'signing') return own.signature ? undefined : count.stage;
  if (count?.stage === 'decrypting') return own.shared ? undefined : count.stage;
  return ([1, 2, 3] as const)[owedRound(board.value, own) - 1];
}
const rows = computed(() =>
  board.value.trustees.map((own) => {
    const task = taskOf(own);
    const did = own.shared
      ? STANDINGS.shared
      : own.signature
        ? STANDINGS.signed
        : count
          ? STANDINGS.signing
          : STANDINGS.given;
    const link = linkOf(poll, own.place);
    return {
      ...own,
      task,
      hasLink: Boolean(link),
      says: task ? STANDINGS[task] : did,
      words: task ? say(askTrustee(own.name, title, task, link, Boolean(own.member))) : '',
    };
  }),
);
const missing = computed(() => rows.value.filter(({ task }) => task).map(({ name }) => name));
const reminder = computed(() => {
  if (isTeam.value) return TEAM.askToSignIn;
  return needsLinks ? T.sendLinks : T.call;
});
const needed = computed(() => {
  const [all, least] = [rows.value.length, board.value.threshold + rows.value.filter(({ member }) => !member).length];
  return said(`一共 ${all} 位，开票要 ${least} 位到场。`, `Trustees: ${all}. Needed at the count: ${least}.`);
});

// The trustees work elsewhere, while the chair has them on the telephone.
useRepeat(
  () => Boolean(count) || !table.list,
  () => emit('changed'),
);

/** Whose message is shown, by place. */
const shown = ref(0);
const { sending, problem, wrong, send } = useForm();
const take = (own: Colleague, input: HTMLInputElement): Promise<void> =>
  send(async () => {
    const [[file], task] = [input.files ?? [], taskOf(own)];
    // The same file can be chosen again after a mistake.
    input.value = '';
    if (!file || !task) return;
    await handIn(community, poll, own.place, task, file);
    tell(said(`收下了${own.name}的文件`, `Received ${own.name}’s file`));
    emit('changed');
  });
const relink = ({ place }: Colleague): Promise<void> => send(async () => void (await makeLink(community, poll, place)));

/**
 * Saves all that the offline page needs to know. The name counts what was handed in, so that the newest file can be
 * told.
 */
function saveBoard({ place, name }: Colleague): void {
  const number = 1 + table.messages.length + (count ? 1 : 0) + rows.value.filter(({ signature }) => signature).length;
  const file: Said = said(`给${name}-${number}.json`, `for-${name}-${number}.json`);
  saveBytes(new Blob([JSON.stringify({ format: BOARD_FORMAT, ...boardFor(place) })]), say(file));
}

/** The last round whose messages are all there; 0 before. */
const done = computed(
  () =>
    [0, 1, 2].filter((at) => table.threshold && rows.value.every(({ member, messages }) => !member || messages[at]))
      .length,
);
/** Saves them under the names that the trustees' program reads. */
function saveRound(): void {
  for (const { member, messages } of rows.value)
    if (member) saveBytes(new Blob([messages[done.value - 1] ?? '']), fileOf(done.value, member));
}
const SAVE = computed(() =>
  said(
    `给用命令行程序的保管人：存下第 ${done.value} 轮的文件`,
    `For command-line trustees: save the files for round ${done.value}`,
  ),
);
</script>

<template>
  <p>{{ say(needed) }}</p>
  <p v-if="missing.length > 0" class="panel warn"
    >{{ say(reminder) }}<strong lang="zh-CN">{{ missing.join('、') }}</strong></p
  >
  <p v-else-if="table.list && !count" class="is-good">✓ {{ say(T.allDid) }}</p>
  <FormProblem :problem="problem" />
  <p v-for="(own, field) in wrong" :key="field" class="complaint">✗ {{ own }}</p>
  <ul class="lines trustees">
    <li v-for="own in rows" :key="own.place">
      <strong lang="zh-CN">{{ own.name }}</strong>
      <span :class="own.task ? 'tag' : 'is-good'">{{ say(own.says) }}</span>
      <RouterLink
        v-if="own.task && own.place === ownPlace"
        class="small-button"
        :to="linkTo('team/key', community, poll)"
        >{{
          say(TEAM.myKey)
        }}</RouterLink
      >
      <template v-if="leads && own.task && !isTeam">
        <button
          type="button"
          class="small-button"
          :aria-expanded="shown === own.place"
          @click="shown = shown === own.place ? 0 : own.place"
          >{{
            say(shown === own.place ? T.hide : T.words)
          }}</button
        >
        <div v-if="shown === own.place" class="panel">
          <p v-if="!own.hasLink" class="panel warn">{{ say(T.linkMissing) }}</p>
          <p class="words">{{ own.words }}</p>
          <CopyButton class="button" :class="{ main: own.hasLink || own.task !== 1 }" :text="own.words">{{
            say(T.copy)
          }}</CopyButton>
          <button
            v-if="!own.hasLink"
            type="button"
            class="button"
            :class="{ main: own.task === 1 }"
            :disabled="sending"
            @click="relink(own)"
            >{{
              say(T.noLink)
            }}</button
          >
        </div>
      </template>
    </li>
  </ul>
  <template v-if="leads">
    <FoldPart :title="say(T.byFiles)">
      <p>{{ say(T.byFilesHow) }} <template v-if="done > 0 && !count">{{ say(T.lastRound) }}</template></p>
      <OfflinePage name="yepiao-trustee.html" />
      <p v-if="count"
        ><a :href="`/api/v1/public/polls/${poll}/record`" download="record.zip">{{ say(T.sendRecord) }}</a></p
      >
      <ul class="lines trustees files">
        <li v-for="own in rows" :key="own.place">
          <strong lang="zh-CN">{{ own.name }}</strong>
          <button type="button" class="small-button" @click="saveBoard(own)">{{ say(T.saveBoard) }}</button>
          <label v-if="own.task" class="small-button file"
            ><input type="file" :disabled="sending" @change="take(own, $event.target as HTMLInputElement)" />{{
              say(T.takeFile)
            }}</label
          >
        </li>
      </ul>
      <p v-if="done > 0 && !count"
        ><button type="button" class="small-button" @click="saveRound">{{ say(SAVE) }}</button></p
      >
    </FoldPart>
    <FoldPart :title="say(T.link)">
      <p>{{ say(T.linkNote) }}</p>
      <ul class="lines trustees">
        <li v-for="own in rows" :key="own.place">
          <strong lang="zh-CN">{{ own.name }}</strong>
          <CopyButton v-if="linkOf(poll, own.place)" class="small-button" :text="linkOf(poll, own.place) ?? ''">{{
            say(T.copyLink)
          }}</CopyButton>
          <button type="button" class="small-button" :disabled="sending" @click="relink(own)">{{
            say(T.makeLink)
          }}</button>
        </li>
      </ul>
    </FoldPart>
  </template>
</template>
