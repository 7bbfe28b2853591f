<script setup lang="ts">
/** The owners' committee (业委会): its term, members, alternates and changes of membership. */
import {
  ABOUT_ELECTION,
  BELOW_MINIMUM,
  describeAlternate,
  describeSeats,
  describeTerm,
  OFFICES,
  TERM_ANNULLED,
} from '../../base/committee.ts';
import { building, dayNamed } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import GoRow from '../../base/parts/GoRow.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import type { Community } from '../community.ts';
import { readCommittee } from './committee.ts';
import MemberFaces from './MemberFaces.vue';

defineProps<{ community: Community; subpath: string }>();
const termQuery = useQuery(readCommittee);

const TEXTS = {
  heading: bilingual('业主委员会', 'The owners’ committee'),
  noCommittee: bilingual('这里还没有本小区业委会的记录。', 'No committee of this community is recorded here.'),
  termEnded: bilingual(
    '本届任期已结束，不能再召集业主大会或作决定，要换届选举。',
    'The committee’s term has ended, so it can no longer call meetings or make decisions. A new committee must be elected.',
  ),
  inDoubt: bilingual('业主身份待核实', 'Ownership in doubt'),
  unconfirmed: bilingual(
    '本届的任期或成员有业委会自行登记的内容，未经街道确认。',
    'The committee entered its own term, extension or membership details. The subdistrict office has not confirmed them.',
  ),
  tooFewMembers: bilingual(
    '在任委员人数不足，需要重新选举。',
    'Too few members are left, so a new committee has to be elected.',
  ),
  members: bilingual('委员', 'Members'),
  alternates: bilingual('候补委员', 'Alternates'),
  changes: bilingual('委员的离任和补入', 'Membership changes'),
  leftSeat: bilingual('离任', 'left'),
  tookSeat: bilingual('出任委员', 'took a seat'),
  election: bilingual('查看选举结果', 'See the election’s result'),
  electedElsewhere: bilingual(
    '本届不是在这里选出的，名单由工作人员登记。',
    'This committee was elected elsewhere; the staff entered its members.',
  ),
};
</script>

<template>
  <h1 tabindex="-1">{{ t(TEXTS.heading) }}</h1>
  <AskedPart v-slot="{ value: term }" :asked="termQuery">
    <p v-if="!term">{{ t(TEXTS.noCommittee) }}</p>
    <template v-else>
      <p v-if="!term.annulled">
        {{ t(describeTerm(term)) }}<br />{{ t(describeSeats(term.seats, term.members.length)) }}
      </p>
      <p v-if="term.has_ended" class="panel warn">{{ t(term.annulled ? TERM_ANNULLED : TEXTS.termEnded) }}</p>
      <p v-else-if="term.has_too_few" class="panel warn">
        {{ t(term.below_minimum ? BELOW_MINIMUM : TEXTS.tooFewMembers) }}
      </p>
      <p v-if="term.election_warning" class="panel warn">
        {{ t(ABOUT_ELECTION) }}{{ t(term.election_warning) }}
      </p>
      <p v-if="term.unconfirmed" class="panel warn">{{ t(TEXTS.unconfirmed) }}</p>
      <section class="card people">
        <div class="card-head"><h2>{{ t(TEXTS.members) }}</h2></div>
        <MemberFaces v-slot="{ member }" :members="term.members">
          {{ t(OFFICES[member.office]) }}<template v-if="member.building">
            <br />{{ t(building(member.building)) }}
          </template>
          <span v-if="member.in_doubt" class="tag warn">{{ t(TEXTS.inDoubt) }}</span>
        </MemberFaces>
      </section>
      <section v-if="term.alternates.length > 0" class="card lines">
        <div class="card-head"><h2>{{ t(TEXTS.alternates) }}</h2></div>
        <p v-for="({ name }, index) in term.alternates" :key="index">
          <span class="soft">{{ t(describeAlternate(index + 1)) }}</span>{{ ' ' }}<span lang="zh-CN">{{ name }}</span>
        </p>
      </section>
      <section v-if="term.changes.length > 0" class="card lines">
        <div class="card-head"><h2>{{ t(TEXTS.changes) }}</h2></div>
        <GoRow v-for="change in term.changes" :key="change.notice" :href="linkTo('board', change.notice)">
          <span class="grow">
            <span lang="zh-CN">{{ change.name }}</span>
            {{ t(change.left ? TEXTS.leftSeat : TEXTS.tookSeat) }}
            <span class="soft below">{{ t(dayNamed(change.day)) }}</span>
          </span>
        </GoRow>
      </section>
      <p v-if="term.poll"><a :href="`/p/${term.poll}#/result`">{{ t(TEXTS.election) }}</a></p>
      <p v-else class="soft">{{ t(TEXTS.electedElsewhere) }}</p>
    </template>
  </AskedPart>
</template>
