<script setup lang="ts">
/** The owners' committee (业委会): its term, members, alternates and changes of membership. */
import { ChevronRight } from 'lucide';
import { said } from '../../audit/said.ts';
import { ask } from '../../base/asked.ts';
import { describeAlternate, describeSeats, describeTerm, OFFICES } from '../../base/committee.ts';
import { building, dayNamed } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { linkTo } from '../../public/place.ts';
import type { Estate } from '../estate.ts';
import { readCommittee } from './committee.ts';
import MemberFaces from './MemberFaces.vue';

defineProps<{ estate: Estate; subpath: string }>();
const termQuery = ask(readCommittee);

const T = {
  heading: said('业主委员会', 'The owners’ committee'),
  noCommittee: said('这里还没有本小区业委会的记录。', 'No committee of this community is recorded here.'),
  termEnded: said(
    '本届任期已结束，不能再召集业主大会或作决定，要换届选举。',
    'The committee’s term has ended, so it can no longer call meetings or make decisions. A new committee must be elected.',
  ),
  inDoubt: said('业主身份待核实', 'Ownership in doubt'),
  unconfirmed: said(
    '本届的任期或成员有业委会自行登记的内容，未经街道确认。',
    'The committee entered its own term, extension or membership details. The subdistrict office has not confirmed them.',
  ),
  tooFewMembers: said(
    '在任委员人数不足，需要重新选举。',
    'Too few members are left, so a new committee has to be elected.',
  ),
  members: said('委员', 'Members'),
  alternates: said('候补委员', 'Alternates'),
  changes: said('委员的离任和补入', 'Membership changes'),
  leftSeat: said('离任', 'left'),
  tookSeat: said('出任委员', 'took a seat'),
  election: said('查看选举结果', 'See the election’s result'),
  electedElsewhere: said(
    '本届不是在这里选出的，名单由工作人员登记。',
    'This committee was elected elsewhere; the staff entered its members.',
  ),
};
</script>

<template>
  <h1 tabindex="-1">{{ say(T.heading) }}</h1>
  <AskedPart v-slot="{ value: term }" :asked="termQuery">
    <p v-if="!term">{{ say(T.noCommittee) }}</p>
    <template v-else>
      <p>{{ say(describeTerm(term)) }}<br />{{ say(describeSeats(term.seats, term.members.length)) }}</p>
      <p v-if="term.has_ended || term.has_too_few" class="panel warn">{{
        say(term.has_ended ? T.termEnded : T.tooFewMembers)
      }}</p>
      <p v-if="term.unconfirmed" class="panel warn">{{ say(T.unconfirmed) }}</p>
      <section class="card people">
        <div class="card-head"><h2>{{ say(T.members) }}</h2></div>
        <MemberFaces v-slot="{ member }" :members="term.members">
          {{ say(OFFICES[member.office])
          }}<template v-if="member.building"><br />{{ say(building(member.building)) }}</template>
          <span v-if="member.in_doubt" class="tag warn">{{ say(T.inDoubt) }}</span>
        </MemberFaces>
      </section>
      <section v-if="term.alternates.length > 0" class="card lines">
        <div class="card-head"><h2>{{ say(T.alternates) }}</h2></div>
        <p v-for="({ name }, index) in term.alternates" :key="index"
          ><span class="soft">{{ say(describeAlternate(index + 1)) }}</span>{{ ' '
          }}<span lang="zh-CN">{{ name }}</span></p
        >
      </section>
      <section v-if="term.changes.length > 0" class="card lines">
        <div class="card-head"><h2>{{ say(T.changes) }}</h2></div>
        <a v-for="change in term.changes" :key="change.notice" class="go" :href="linkTo('board', change.notice)">
          <span class="grow">
            <span lang="zh-CN">{{ change.name }}</span> {{ say(change.left ? T.leftSeat : T.tookSeat) }}
            <span class="soft below">{{ say(dayNamed(change.day)) }}</span>
          </span>
          <AppIcon :icon="ChevronRight" />
        </a>
      </section>
      <p v-if="term.poll"><a :href="`/p/${term.poll}#/result`">{{ say(T.election) }}</a></p>
      <p v-else class="soft">{{ say(T.electedElsewhere) }}</p>
    </template>
  </AskedPart>
</template>
