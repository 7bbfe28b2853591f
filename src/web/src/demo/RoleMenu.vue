<script setup lang="ts">
/** Lists the roles that a demo visitor can take, with a button to restart the demo. */
import { ask } from '../base/asked.ts';
import { OFFICES } from '../base/committee.ts';
import { lang, say } from '../base/lang.ts';
import { ROLES } from '../desk/words.ts';
import { DIRECTOR } from './candidacy.ts';
import { actAsAuditor, actAsOwner, openOwnerHome, actAsStaff, loadPeople, restart, tour } from './tour.ts';
import { T, TRY } from './words.ts';

const people = ask(loadPeople);
</script>

<template>
  <div class="demo-roles">
    <button type="button" @click="actAsOwner">
      <b>{{ say(T.owner) }}</b> <span>{{ say(tour.progress?.stage === 'voting' ? T.ownerVotes : T.ownerReads) }}</span>
    </button>
    <button type="button" @click="openOwnerHome">
      <b>{{ say(T.home) }}</b> <span>{{ say(T.homeShows) }}</span>
    </button>
    <button type="button" @click="actAsAuditor">
      <b>{{ say(T.auditor) }}</b>{{ ' '
      }}<span>{{ say(tour.progress?.stage === 'result' ? T.auditorChecks : T.auditorCountsFirst) }}</span>
    </button>
    <button
      v-for="person in people.value"
      :key="`${person.login} ${person.role}`"
      type="button"
      @click="actAsStaff(person)"
    >
      <b
        >{{ (person.login === DIRECTOR ? OFFICES.director : ROLES[person.role])[lang] }} ·
        <i lang="zh-CN">{{ person.name }}</i></b
      >{{ ' ' }}<span>{{ say(TRY[person.role]) }}</span>
    </button>
    <div>
      <a class="demo-button" href="/"><span>{{ say(T.front) }}</span></a>
      <button type="button" class="demo-button" @click="restart"><span>{{ say(T.restart) }}</span></button>
    </div>
    <div>{{ say(T.nothingSecret) }}</div>
  </div>
</template>
