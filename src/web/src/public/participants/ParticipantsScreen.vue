<script setup lang="ts">
/** Who took part, while the list is published: it shows whether somebody voted in the name of owners who stayed away. */
import { said } from '../../audit/said.ts';
import { json } from '../../base/api.ts';
import { say } from '../../base/lang.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { area, people, room } from '../../base/figures.ts';
import { linkToObjection } from '../objections/flat.ts';
import { linkTo } from '../place.ts';
import { address, path } from '../poll.ts';
import type { Result } from '../result/shape.ts';
import VoterList from '../roll/VoterList.vue';
import { W } from './words.ts';

const result = ask(() => json<Result>(path('result')));
/** Whether the list has as many voters, and as much area, as the certificate counted; unknown without a certificate. */
function agrees(listed: Schema<'Participants'>['took_part']): boolean | undefined {
  const counted = result.value?.certified.participation.took_part;
  return counted && listed.people === counted.people && listed.area_centi_m2 === counted.area;
}
</script>

<template>
  <VoterList name="participants" :words="W" objection="ballot">
    <template #over><a class="button" :href="linkTo('check')">{{ say(W.check) }}</a></template>
    <template #found="{ voters, flat }">
      <a class="button" :href="linkToObjection('ballot', 'other', flat)">{{ say(W.neighbour) }}</a>
      <a
        v-for="{ number, name } in voters"
        :key="number"
        class="button"
        :href="address(`voters/${number}/extract`)"
        :download="`${say(W.extractFile)}-${say(room(flat))}.txt`"
        >{{ say(W.extract) }}{{ voters.length > 1 ? ` · ${name}` : '' }}</a
      >
      <p class="small soft">{{ say(W.extractMeaning) }}</p>
    </template>
    <template #none>
      <div class="card">
        <p><b>{{ say(W.none) }}</b></p>
        <p>{{ say(W.noneNext) }}</p>
        <a class="button" :href="linkTo('check')">{{ say(W.check) }}</a>
      </div>
    </template>
    <template #default="{ value }">
      <p>{{ say(people(value.took_part.people)) }}{{ say(said('，', ', ')) }}{{ say(area(value.took_part.area_centi_m2)) }}</p>
      <p v-if="agrees(value.took_part) === true"><b>✓ {{ say(W.same) }}</b></p>
      <p v-else-if="agrees(value.took_part) === false" class="panel bad"><b>✗ {{ say(W.differs) }}</b></p>
    </template>
  </VoterList>
</template>
