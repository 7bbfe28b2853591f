<script setup lang="ts">
/** The minutes as they are stored, with their signed scans. */
import { useRouter } from 'vue-router';
import { useForm } from '../../base/form.ts';
import { chineseOnly, t } from '../../i18n/index.ts';
import { api, download } from '../client.ts';
import { saveDownload } from '../file.ts';
import { startPollWithText } from '../issues/follow-up.ts';
import { linkTo } from '../link.ts';
import PrintButton from '../parts/PrintButton.vue';
import { tell } from '../told.ts';
import { COLON, labelled } from '../words.ts';
import { hasPassed, type Meeting, type Resolution } from './meeting.ts';
import { uploadScans } from './requests.ts';
import ScanButton from './ScanButton.vue';
import { ANSWERS, describeVerdict, describeVoteCount, SEMICOLON, TEXTS } from './words.ts';

const { community, meeting, refresh } = defineProps<{
  community: string;
  meeting: Meeting;
  canEdit: boolean;
  /** If true, the print and upload buttons are hidden here, because the next-step card shows them. */
  awaitsSigning: boolean;
  refresh: () => Promise<unknown>;
}>();
const path = { community, meeting: meeting.id };
const meetingApiPath = `/api/v1/communities/${community}/meetings/${meeting.id}`;
const hasLeft = (member: Meeting['members'][number]): boolean => member.left_on !== undefined;
const listNames = (predicate: (member: Meeting['members'][number]) => boolean): string =>
  meeting.members
    .filter(predicate)
    .map(({ name }) => name)
    .join(' · ') || t(TEXTS.nobody);

/** Older minutes have only the votes in favour. */
function listVotes({ agreed, opposed }: Resolution): string {
  const lines = [{ label: ANSWERS.agreed, names: listNames(({ id }) => agreed.includes(id)) }];
  if (opposed) {
    lines.push({ label: ANSWERS.opposed, names: listNames(({ id }) => opposed.includes(id)) });
    lines.push({
      label: ANSWERS.abstained,
      names: listNames(({ id, present }) => present && !agreed.includes(id) && !opposed.includes(id)),
    });
  }

  return lines.map(({ label, names }) => t(labelled(label, names))).join(t(SEMICOLON));
}

const router = useRouter();
/** Opens the new poll form with the motion's text. As with a petition, the user still has to write the questions. */
async function startAssemblyPoll(text: string): Promise<void> {
  startPollWithText(chineseOnly('业委会提请的事项'), text);
  await router.push(linkTo('polls/new', community));
}

const { sending, problem, send } = useForm();
const downloadScan = ({ id, media }: Meeting['scans'][number]): Promise<void> =>
  send(() =>
    saveDownload(`${meetingApiPath}/scans/${id}`, `${meeting.title}.${media === 'application/pdf' ? 'pdf' : 'jpg'}`),
  );
const downloadEvidence = (): Promise<void> => send(() => saveDownload(`${meetingApiPath}/evidence`, 'evidence.zip'));

const removeScan = (file: string): Promise<void> =>
  send(async () => {
    // Download the scan first so that the deletion can be undone: it may be the only copy.
    const scanFile = await download(`${meetingApiPath}/scans/${file}`);
    await api.DELETE('/api/v1/communities/{community}/meetings/{meeting}/scans/{file}', {
      params: { path: { ...path, file } },
    });

    tell(TEXTS.scanRemoved, () => uploadScans(path, [scanFile]).then(refresh));
    await refresh();
  });
</script>

<template>
  <section class="card">
    <h2>{{ t(TEXTS.minutes) }}</h2>
    <p>
      {{ t(TEXTS.attendedLabel) }}{{ t(COLON) }}{{ listNames(({ present }) => present) }}<br />
      {{ t(TEXTS.absentLabel) }}{{ t(COLON) }}{{ listNames(({ present, left_on: leftOn }) => !present && !leftOn) }}
      <template v-if="meeting.members.some(hasLeft)">
        <br />{{ t(TEXTS.leaversLabel) }}{{ t(COLON) }}{{ listNames(hasLeft) }}
      </template>
      <template v-if="meeting.guests">
        <br />{{ t(TEXTS.guestList) }}{{ t(COLON) }}{{ meeting.guests }}
      </template>
    </p>
    <p v-if="meeting.discussion" class="text">
      {{ t(TEXTS.discussion) }}{{ t(COLON) }}<span lang="zh-CN">{{ meeting.discussion }}</span>
    </p>
    <p v-if="meeting.resolutions.length === 0" class="soft">{{ t(TEXTS.noVotes) }}</p>
    <ol v-else class="list">
      <li v-for="(resolution, index) in meeting.resolutions" :key="index">
        <div class="grow">
          <b class="text" lang="zh-CN">{{ resolution.text }}</b>
          <p>
            {{ t(describeVoteCount(resolution.agreed.length, meeting.needed.agreed)) }}<br />{{ listVotes(resolution) }}
          </p>
          <button
            v-if="canEdit && resolution.owners_matter && hasPassed(resolution.verdict)"
            type="button"
            class="small-button"
            @click="startAssemblyPoll(resolution.text)"
          >
            {{ t(TEXTS.startAssemblyPoll) }}
          </button>
        </div>
        <span class="tag" :class="describeVerdict(resolution.verdict, resolution.owners_matter).tone">
          {{ t(describeVerdict(resolution.verdict, resolution.owners_matter).name) }}
        </span>
      </li>
    </ol>
    <p v-if="meeting.scans.length > 0">
      <span v-for="(scan, index) in meeting.scans" :key="scan.id">
        <button type="button" class="small-button" :disabled="sending" @click="downloadScan(scan)">
          {{ '✓' }}
          {{ t(TEXTS.signedMinutes) }}
          {{ index + 1 }}
        </button>
        <button
          v-if="canEdit && meeting.state === 'held'"
          type="button"
          class="small-button"
          :aria-label="`${t(TEXTS.removeScan)} ${index + 1}`"
          :disabled="sending"
          @click="removeScan(scan.id)"
        >
          {{ t(TEXTS.removeScan) }}
        </button>
      </span>
    </p>
    <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
    <div class="actions">
      <PrintButton v-if="!awaitsSigning" :path="`${meetingApiPath}/minutes`" :name="t(TEXTS.printMinutes)" />
      <button
        v-if="meeting.state === 'posted'"
        type="button"
        class="button"
        :disabled="sending"
        @click="downloadEvidence"
      >
        {{ t(TEXTS.saveEvidence) }}
      </button>
      <ScanButton v-if="canEdit && !awaitsSigning" :path="path" :refresh="refresh" />
      <RouterLink
        v-if="canEdit && meeting.state === 'held' && meeting.scans.length === 0"
        class="button"
        :to="linkTo(`meetings/${meeting.id}/minutes`, community)"
      >
        {{ t(TEXTS.changeMinutes) }}
      </RouterLink>
    </div>
    <p v-if="canEdit && meeting.state === 'held' && meeting.scans.length > 0" class="hint">
      {{ t(TEXTS.signedMinutesNote) }}
    </p>
  </section>
</template>
