<script setup lang="ts">
/** Lists the roles that a demo visitor can take, with a button to restart the demo. */
import { OFFICES } from '../base/committee.ts';
import { useQuery } from '../base/query.ts';
import { ROLES } from '../desk/words.ts';
import { locale, t } from '../i18n/index.ts';
import { actAsAuditor, actAsOwner, openOwnerHome, actAsStaff, DIRECTOR, loadPeople, restart, tour } from './tour.ts';
import { TEXTS, TRY } from './words.ts';

const people = useQuery(loadPeople);
</script>

<template>
  <div class="demo-roles">
    <button type="button" @click="actAsOwner">
      <b>{{ t(TEXTS.owner) }}</b> <span>{{ t(tour.progress?.stage === 'voting' ? TEXTS.ownerVotes : TEXTS.ownerReads) }}</span>
    </button>
    <button type="button" @click="openOwnerHome">
      <b>{{ t(TEXTS.home) }}</b> <span>{{ t(TEXTS.homeShows) }}</span>
    </button>
    <button type="button" @click="actAsAuditor">
      <b>{{ t(TEXTS.auditor) }}</b>
      {{ ' ' }}
      <span>{{ t(tour.progress?.stage === 'result' ? TEXTS.auditorChecks : TEXTS.auditorCountsFirst) }}</span>
    </button>
    <button
      v-for="person in people.value"
      :key="`${person.login} ${person.role}`"
      type="button"
      @click="actAsStaff(person)"
    >
      <b>
        {{ (person.login === DIRECTOR ? OFFICES.director : ROLES[person.role])[locale] }} ·
        <i lang="zh-CN">{{ person.name }}</i>
      </b>{{ ' ' }}<span>{{ t(TRY[person.role]) }}</span>
    </button>
    <div>
      <a class="demo-button" href="/"><span>{{ t(TEXTS.front) }}</span></a>
      <button type="button" class="demo-button" @click="restart"><span>{{ t(TEXTS.restart) }}</span></button>
    </div>
    <div>{{ t(TEXTS.nothingSecret) }}</div>
  </div>
</template>
