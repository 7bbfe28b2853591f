<script setup lang="ts">
/**
 * The issues tab (议事). `subpath` selects the view:
 * - An empty subpath shows all issues.
 * - `new` shows the form for a new issue.
 * - `list/ID` shows the form for an objection to the survey or recorded vote with that ID.
 * - A number shows the issue with that number, and `poll/ID/NUMBER` the owner's own objection to a poll.
 * - `/add` or `/withdraw` after either shows the form for that.
 */
import { PHONE_FALLBACKS } from '../../base/identity/identity.ts';
import OwnerGate from '../../base/identity/OwnerGate.vue';
import AdditionForm from './AdditionForm.vue';
import IssueForm from './IssueForm.vue';
import IssueList from './IssueList.vue';
import IssueView from './IssueView.vue';
import OwnObjection from './OwnObjection.vue';
import { OWN } from './words.ts';

const { subpath } = defineProps<{ community: { id: string }; subpath: string }>();
const [, poll, number = '', act] = /^(?:poll\/([\w-]+)\/)?(\d+)(?:\/(add|withdraw))?$/.exec(subpath) ?? [];
</script>

<template>
  <IssueList v-if="subpath === ''" :community="community.id" />
  <IssueForm v-else-if="subpath === 'new'" :community="community.id" />
  <IssueForm v-else-if="subpath.startsWith('list/')" :community="community.id" :list="subpath.slice('list/'.length)" />
  <OwnerGate
    v-else-if="act || poll"
    v-slot="{ name }"
    :community="community.id"
    :needs="act === 'withdraw' ? 'fresh' : 'remembered'"
    :ways="act === 'withdraw' ? ['call'] : PHONE_FALLBACKS"
    :advice="OWN.noCode"
  >
    <AdditionForm
      v-if="act"
      :community="community.id"
      :poll="poll"
      :number="number"
      :withdraws="act === 'withdraw'"
      :name="name"
    />
    <OwnObjection v-else-if="poll" :community="community.id" :poll="poll" :number="number" />
  </OwnerGate>
  <IssueView v-else :community="community.id" :number="subpath" />
</template>
