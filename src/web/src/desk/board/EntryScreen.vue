<script setup lang="ts">
/** One entry: print it, correct it, or take down personal data. */
import { computed, ref } from 'vue';
import { ask } from '../../base/asked.ts';
import { TAKEN_DOWN } from '../../base/board.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import { money } from '../../base/money.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import AnnexLinks from '../annexes/AnnexLinks.vue';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import NoticeText from '../parts/NoticeText.vue';
import { isInGroup, usePlace } from '../work.ts';
import { toNoticeParts } from './paper.ts';
import PrintButton from './PrintButton.vue';
import { T } from './words.ts';

const { community, id } = defineProps<{ community: string; id: string }>();
const path = { community, entry: id };
const place = usePlace();
const canEdit = computed(() => isInGroup(place.community.value));
const entryQuery = ask(() => read(api.GET('/api/v1/communities/{community}/board/{entry}', { params: { path } })));

const showsTakeDownDialog = ref(false);
const { sending, problem, send } = useForm();
const takeDown = (onlyFiles: boolean): Promise<void> =>
  send(async () => {
    entryQuery.value = await read(api.POST('/api/v1/communities/{community}/board/{entry}/take-down', { params: { path }, body: { only_files: onlyFiles } }));
    showsTakeDownDialog.value = false;
  });
</script>

<template>
  <AskedPart v-slot="{ value: entry }" :asked="entryQuery">
    <h1>{{ entry.content?.title ?? say(TAKEN_DOWN) }}</h1>
    <p v-if="entry.corrected_by" class="panel warn"
      ><RouterLink :to="linkTo(`board/${entry.corrected_by}`, community)">{{ say(T.toCorrection) }}</RouterLink></p
    >
    <p v-else-if="entry.content?.previous_closing !== undefined" class="panel warn">{{ say(T.openingMismatch(money(entry.content.previous_closing))) }}</p>
    <p v-if="entry.state === 'files_taken_down'" class="panel">{{ say(T.filesTakenDown) }}</p>
    <section class="card">
      <div class="actions">
        <PrintButton v-if="entry.content" :path="`/api/v1/communities/${community}/board/${id}/print`" :name="say(T.printNotice)" main />
        <a v-if="!place.community.value?.rehearsal_of" class="button" :href="`/e/${community}#/board/${id}`" target="_blank" rel="noopener">{{
          say(T.onPage)
        }}</a>
        <RouterLink v-if="canEdit && !entry.corrected_by" class="button" :to="linkTo(`board/${id}/correct`, community)">{{ say(T.postCorrection) }}</RouterLink>
        <button v-if="canEdit && entry.content" type="button" class="button" @click="showsTakeDownDialog = true">{{ say(T.hasPersonalData) }}</button>
      </div>
    </section>
    <template v-if="entry.content">
      <AnnexLinks :community="community" :annexes="entry.content.annexes" />
      <NoticeText kind="correction" :parts="toNoticeParts(entry.content)" />
    </template>

    <DialogFrame v-if="showsTakeDownDialog" :heading="say(T.hasPersonalData)" @close="showsTakeDownDialog = false">
      <FormProblem :problem="problem" />
      <p class="panel warn">{{ say(T.takeDownWarning) }}</p>
      <p>{{ say(T.takeDownHint) }}</p>
      <div class="actions">
        <button type="button" class="button" @click="showsTakeDownDialog = false">{{ say(T.cancel) }}</button>
        <button v-if="entry.content?.annexes.length" type="button" class="button danger" :disabled="sending" @click="takeDown(true)">{{
          say(T.takeDownFiles)
        }}</button>
        <button type="button" class="button danger" :disabled="sending" @click="takeDown(false)">{{ say(T.takeDownEntry) }}</button>
      </div>
    </DialogFrame>
  </AskedPart>
</template>
