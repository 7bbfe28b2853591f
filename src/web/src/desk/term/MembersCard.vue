<script setup lang="ts">
/** The members and alternates of the current term. */
import { computed } from 'vue';
import { describeAlternate, OFFICES } from '../../base/committee.ts';
import { room } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { listAlternates, listSittingMembers, type Action, type Term } from './term.ts';
import { T } from './words.ts';

const { term } = defineProps<{ term: Term; mayChange: boolean }>();
defineEmits<{ act: [Action] }>();
const rows = computed(() => [
  ...listSittingMembers(term).map((member) => ({ member, office: OFFICES[member.office] })),
  ...listAlternates(term).map((member, index) => ({ member, office: describeAlternate(index + 1) })),
]);
</script>

<template>
  <ul class="list" :aria-label="say(T.members)">
    <li v-for="{ member, office } in rows" :key="member.id">
      <div class="grow">
        <strong lang="zh-CN">{{ member.name }}</strong>{{ ' ' }}
        <span class="tag" :class="{ good: member.office !== 'member' }">{{ say(office) }}</span>{{ ' ' }}
        <span v-if="member.in_doubt" class="tag warn">{{ say(T.inDoubt) }}</span>
        <p>{{ say(member.unit ? room(member.unit) : T.notOnRoll) }}<template v-if="member.account"> · {{ say(T.hasAccount) }}</template></p>
      </div>
      <div v-if="mayChange" class="term-buttons">
        <button v-if="member.standing === 'sitting' && !member.account" type="button" class="small-button" @click="$emit('act', { kind: 'invite', member })">
          {{ say(member.invited ? T.inviteAgain : T.inviteMember) }}
        </button>
        <button type="button" class="small-button" @click="$emit('act', { kind: 'edit', member })">{{ say(T.editMember) }}</button>
        <button type="button" class="small-button" @click="$emit('act', { kind: 'leave', member })">{{ say(T.recordDeparture) }}</button>
      </div>
    </li>
  </ul>
</template>
