<script setup lang="ts">
/** The minutes as they are stored, with their signed scans. */
import { say } from '../../base/lang.ts';
import { useForm } from '../../base/form.ts';
import PrintButton from '../board/PrintButton.vue';
import { api, download } from '../client.ts';
import { saveBytes } from '../file.ts';
import { linkTo } from '../link.ts';
import { tell } from '../told.ts';
import { COLON } from '../words.ts';
import type { Meeting } from './meeting.ts';
import { uploadScans } from './requests.ts';
import ScanButton from './ScanButton.vue';
import { countAgreed, T, VERDICTS } from './words.ts';

const { community, meeting, refresh } = defineProps<{ community: string; meeting: Meeting; writes: boolean; refresh: () => Promise<unknown> }>();
const path = { community, meeting: meeting.id };
const address = `/api/v1/communities/${community}/meetings/${meeting.id}`;
const listNames = (isMeant: (member: Meeting['members'][number]) => boolean): string =>
  meeting.members
    .filter(isMeant)
    .map(({ name }) => name)
    .join(' · ') || say(T.nobody);

const { sending, problem, send } = useForm();
const look = ({ id, media }: Meeting['scans'][number]): Promise<void> =>
  send(async () => saveBytes(await download(`${address}/scans/${id}`), `${meeting.title}.${media === 'application/pdf' ? 'pdf' : 'jpg'}`));
const remove = (file: string): Promise<void> =>
  send(async () => {
    // It may be the only copy.
    const kept = await download(`${address}/scans/${file}`);
    await api.DELETE('/api/v1/communities/{community}/meetings/{meeting}/scans/{file}', { params: { path: { ...path, file } } });
    tell(T.removed, () => uploadScans(path, [kept]).then(refresh));
    await refresh();
  });
</script>

<template>
  <section class="card">
    <h2>{{ say(T.minutes) }}</h2>
    <p>
      {{ say(T.came) }}{{ say(COLON) }}{{ listNames(({ present }) => present) }}<br />
      {{ say(T.stayedAway) }}{{ say(COLON) }}{{ listNames(({ present }) => !present) }}
      <template v-if="meeting.guests"><br />{{ say(T.guestsWere) }}{{ say(COLON) }}{{ meeting.guests }}</template>
    </p>
    <p v-if="meeting.resolutions.length === 0" class="soft">{{ say(T.noVotes) }}</p>
    <ol v-else class="list">
      <li v-for="({ text, agreed, verdict }, index) in meeting.resolutions" :key="index">
        <div class="grow">
          <b class="text" lang="zh-CN">{{ text }}</b>
          <p>{{ say(countAgreed(agreed.length, meeting.needed.agreed)) }}<br />{{ say(T.agreed) }}{{ say(COLON) }}{{ listNames(({ id }) => agreed.includes(id)) }}</p>
        </div>
        <span class="tag" :class="VERDICTS[verdict].tone">{{ say(VERDICTS[verdict].name) }}</span>
      </li>
    </ol>
    <p v-if="meeting.scans.length > 0">
      <span v-for="(scan, index) in meeting.scans" :key="scan.id">
        <button type="button" class="small-button" :disabled="sending" @click="look(scan)">✓ {{ say(T.signed) }} {{ index + 1 }}</button>
        <button v-if="writes && meeting.state === 'held'" type="button" class="small-button" :aria-label="`${say(T.remove)} ${index + 1}`" :disabled="sending" @click="remove(scan.id)">{{ say(T.remove) }}</button>
      </span>
    </p>
    <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
    <div class="actions">
      <PrintButton :path="`${address}/minutes`" :name="say(T.printMinutes)" />
      <ScanButton v-if="writes" :path="path" :refresh="refresh" />
      <RouterLink v-if="writes && meeting.state === 'held' && meeting.scans.length === 0" class="button" :to="linkTo(`meetings/${meeting.id}/minutes`, community)">{{ say(T.changeMinutes) }}</RouterLink>
    </div>
    <p v-if="writes && meeting.state === 'held' && meeting.scans.length > 0" class="hint">{{ say(T.signedIsFixed) }}</p>
  </section>
</template>
