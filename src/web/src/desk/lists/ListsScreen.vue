<script setup lang="ts">
/** Shows the estate's named lists, and the templates for a new one. */
import { useRouter } from 'vue-router';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { api, read } from '../client.ts';
import { saveDraft } from '../draft.ts';
import { linkTo } from '../link.ts';
import PageActions from '../parts/PageActions.vue';
import { isInGroup, usePlace } from '../work.ts';
import { draftKey, type ListFields } from './form.ts';
import TemplateButtons from './TemplateButtons.vue';
import { extentLabel, periodLabel, stateLabel, PURPOSES, T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const place = usePlace();
const router = useRouter();
const listsQuery = ask(() => read(api.GET('/api/v1/communities/{community}/lists', { params: { path: { community } } })));

function startFromTemplate(fields: ListFields): void {
  saveDraft(draftKey(community), fields);
  void router.push(linkTo('lists/new', community));
}
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <TemplateButtons v-if="isInGroup(place.community.value)" @pick="startFromTemplate" />
  <AskedPart v-slot="{ value: { items } }" :asked="listsQuery">
    <section class="card">
      <h2>{{ say(T.allLists) }}</h2>
      <p v-if="items.length === 0" class="empty">{{ say(T.noLists) }}</p>
      <div v-else class="scroll">
        <table class="list">
          <thead>
            <tr
              ><th>{{ say(T.title) }}</th><th>{{ say(T.kind) }}</th><th>{{ say(T.extent) }}</th><th>{{ say(T.state) }}</th
              ><th class="minor">{{ say(T.period) }}</th></tr
            >
          </thead>
          <tbody>
            <tr v-for="list in items" :key="list.id">
              <td lang="zh-CN"><RouterLink :to="linkTo(`lists/${list.id}`, community)">{{ list.title }}</RouterLink></td>
              <td>{{ say(PURPOSES[list.purpose]) }}</td>
              <td>{{ say(extentLabel(list.extent)) }}</td>
              <td><span class="tag" :class="list.state === 'open' && (list.takes_lines ? 'good' : 'warn')">{{ say(stateLabel(list)) }}</span></td>
              <td class="minor">{{ list.state === 'draft' ? '' : say(periodLabel(list)) }}</td>
            </tr>
          </tbody>
        </table>
      </div>
    </section>
  </AskedPart>
  <PageActions
    ><RouterLink v-if="isInGroup(place.community.value)" class="button" :to="linkTo('polls/new', community)">{{ say(T.newPoll) }}</RouterLink></PageActions
  >
</template>
