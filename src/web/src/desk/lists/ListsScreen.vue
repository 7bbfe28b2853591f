<script setup lang="ts">
/** The named lists of an estate, and the way to a new one. */
import { useRouter } from 'vue-router';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { api, read } from '../client.ts';
import { saveDraft } from '../draft.ts';
import { linkTo } from '../link.ts';
import PageActions from '../parts/PageActions.vue';
import { isInGroup, usePlace } from '../work.ts';
import { nameDraft, type ListText } from './form.ts';
import TemplateButtons from './TemplateButtons.vue';
import { nameExtent, namePeriod, nameState, PURPOSES, T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const place = usePlace();
const router = useRouter();
const asked = ask(() => read(api.GET('/api/v1/communities/{community}/lists', { params: { path: { community } } })));

function begin(text: ListText): void {
  saveDraft(nameDraft(community), text);
  void router.push(linkTo('lists/new', community));
}
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <TemplateButtons v-if="isInGroup(place.community.value)" @pick="begin" />
  <AskedPart v-slot="{ value: { items } }" :asked="asked">
    <section class="card">
      <h2>{{ say(T.all) }}</h2>
      <p v-if="items.length === 0" class="empty">{{ say(T.none) }}</p>
      <div v-else class="scroll">
        <table class="list">
          <thead>
            <tr><th>{{ say(T.title) }}</th><th>{{ say(T.kind) }}</th><th>{{ say(T.extent) }}</th><th>{{ say(T.state) }}</th><th class="minor">{{ say(T.period) }}</th></tr>
          </thead>
          <tbody>
            <tr v-for="list in items" :key="list.id">
              <td lang="zh-CN"><RouterLink :to="linkTo(`lists/${list.id}`, community)">{{ list.title }}</RouterLink></td>
              <td>{{ say(PURPOSES[list.purpose]) }}</td>
              <td>{{ say(nameExtent(list.extent)) }}</td>
              <td><span class="tag" :class="list.state === 'open' && (list.takes_lines ? 'good' : 'warn')">{{ say(nameState(list)) }}</span></td>
              <td class="minor">{{ list.state === 'draft' ? '' : say(namePeriod(list)) }}</td>
            </tr>
          </tbody>
        </table>
      </div>
    </section>
  </AskedPart>
  <PageActions><RouterLink v-if="isInGroup(place.community.value)" class="button" :to="linkTo('polls/new', community)">{{ say(T.newPoll) }}</RouterLink></PageActions>
</template>
