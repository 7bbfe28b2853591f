<script setup lang="ts">
/** One notice: a draft to write, or a final one to print, hang and photograph. */
import { computed } from 'vue';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { isReplaced } from '../../public/notices/replaced.ts';
import { nameKind } from '../../public/notices/words.ts';
import { api, read, readVersion } from '../client.ts';
import { linkTo } from '../link.ts';
import NoticeText from '../parts/NoticeText.vue';
import { isInGroup, rolesIn, usePlace } from '../work.ts';
import DetourPanel from './DetourPanel.vue';
import DraftForm from './DraftForm.vue';
import { findMeetingDue } from './due.ts';
import HangPart from './HangPart.vue';
import './notices.css';
import { findListDetour, REPLACED } from './outdated.ts';
import { mayPost } from './posting.ts';
import { T } from './words.ts';

const { community, poll, notice } = defineProps<{ community: string; poll: string; notice: string }>();
const path = { community, poll };
const place = usePlace();
const roles = computed(() => rolesIn(place.community.value));
const writes = computed(() => isInGroup(place.community.value));

const asked = ask(async () => {
  const [own, about] = await Promise.all([
    readVersion(
      api.GET('/api/v1/communities/{community}/polls/{poll}/notices/{notice}', {
        params: { path: { ...path, notice } },
      }),
    ),
    read(api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path } })),
  ]);
  if (isReplaced(own.value, about.candidates)) return { own, about, due: undefined, detour: REPLACED };

  const isCurrentMeeting = own.value.kind === 'meeting' && about.state === 'announced';
  const isCurrentList = own.value.kind === 'candidates' && about.state === 'candidates_published';
  if (!isCurrentMeeting && !isCurrentList) return { own, about, due: undefined, detour: undefined };

  const road = await read(api.GET('/api/v1/communities/{community}/polls/{poll}/road', { params: { path } }));
  return { own, about, due: findMeetingDue(about, road), detour: findListDetour(road) };
});

/** The draft was long, and its button at the end; what comes next begins at the top. */
async function showSteps(): Promise<void> {
  await asked.again();
  window.scrollTo(0, 0);
}
</script>

<template>
  <p class="back"><RouterLink :to="linkTo('notices', community, poll)">← {{ say(T.back) }}</RouterLink></p>
  <AskedPart v-slot="{ value: { own, about, due, detour } }" :asked="asked">
    <h1>{{ say(nameKind(own.value.kind, own.value.delivery)) }}</h1>
    <template v-if="detour">
      <DetourPanel :community="community" :poll="poll" :detour="detour" />
      <FoldPart v-if="own.value.digest" :title="say(T.record)">
        <HangPart
          :community="community"
          :poll="about"
          :notices="[own.value]"
          :due="due"
          :writes="false"
          :posts="false"
        />
      </FoldPart>
    </template>
    <HangPart
      v-else-if="own.value.digest"
      :community="community"
      :poll="about"
      :notices="[own.value]"
      :due="due"
      :writes="writes"
      :posts="mayPost(roles)"
      @changed="asked.again()"
    />
    <DraftForm
      v-else-if="writes"
      :community="community"
      :poll="poll"
      :own="own"
      :convener="about.convener"
      :contact="about.contact"
      :leads="roles.includes('chair')"
      @frozen="showSteps"
    />
    <NoticeText v-else :kind="own.value.kind" :parts="own.value.parts" :relayed-by="own.value.relayed_by" />
  </AskedPart>
</template>
