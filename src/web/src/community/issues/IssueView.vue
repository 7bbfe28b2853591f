<script setup lang="ts">
/** Shows one issue: the responsible party, the due date, the replies, and any linked meeting, list or poll. */
import { fetchJson } from '../../base/api.ts';
import { day, dayNamed } from '../../base/figures.ts';
import { useSession } from '../../base/identity/session.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import GoRow from '../../base/parts/GoRow.vue';
import TakenDownNote from '../../base/parts/TakenDownNote.vue';
import { orNone, useQuery, type Schema } from '../../base/query.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import { formatIssueNumber, formatReplyAuthor } from './issue.ts';
import MeetingNotice from './MeetingNotice.vue';
import { findMySecret } from './my-issues.ts';
import { loadOwnIssues } from './own.ts';
import OwnWords from './OwnWords.vue';
import ReplyText from './ReplyText.vue';
import StateTag from './StateTag.vue';
import { LINK_LABELS, OWN, PARTIES, STAGES, TEXTS } from './words.ts';

const { community, number } = defineProps<{ community: string; number: string }>();
const issueQuery = useQuery(() => {
  const secret = findMySecret(community, Number(number));
  const headers: Record<string, string> = secret ? { 'Yepiao-Secret': secret } : {};
  return orNone(fetchJson(`communities/${community}/issues/${encodeURIComponent(number)}`, { fresh: true, headers }));
});
const session = useSession(community);
const ownQuery = useQuery(async () => (await loadOwnIssues(community)).find((own) => own.number === Number(number)));

/** A meeting links to the board, because its agenda and resolutions are published there. */
const linkUrl = ({ kind, id, entry = '' }: Schema<'IssueLink'>): string =>
  ({ meeting: linkTo('board', entry), list: `#/lists/${id}`, poll: `/p/${id}` })[kind];
</script>

<template>
  <h1 tabindex="-1">{{ t(issueQuery.value ? formatIssueNumber(issueQuery.value.number) : TEXTS.heading) }}</h1>
  <AskedPart v-slot="{ value: issue }" :asked="issueQuery">
    <p v-if="!issue" class="panel warn">{{ t(TEXTS.unknownNumber) }}</p>
    <template v-else>
      <section class="card">
        <h2 v-if="issue.summary" lang="zh-CN">{{ issue.summary }}</h2>
        <TakenDownNote :mark="issue.summary_replaced" />
        <p><StateTag :issue="issue" /></p>
        <p v-if="issue.state === 'new'">{{ t(TEXTS.waitingNote) }}</p>
        <dl class="facts">
          <template v-if="issue.party">
            <dt>{{ t(TEXTS.responsibleParty) }}</dt>
            <dd>{{ t(PARTIES[issue.party]) }}</dd>
          </template>
          <dt>{{ t(TEXTS.raisedOn) }}</dt>
          <dd>{{ t(day(issue.at)) }}</dd>
          <template v-if="!issue.withdrawn_at">
            <dt>{{ t(TEXTS.answerDue) }}</dt>
            <dd>{{ t(dayNamed(issue.due)) }}</dd>
          </template>
          <template v-if="issue.first_due">
            <dt>{{ t(TEXTS.firstDue) }}</dt>
            <dd>{{ t(dayNamed(issue.first_due)) }}</dd>
          </template>
        </dl>
      </section>
      <section v-if="issue.replies.length > 0" class="card">
        <h2>{{ t(TEXTS.progress) }}</h2>
        <ol class="history">
          <li v-for="(reply, index) in issue.replies" :key="index">
            <b>{{ t(formatReplyAuthor(reply)) }}</b> <span class="soft small">{{ t(day(reply.at)) }}</span>
            <ReplyText
              :reply="reply"
              :position="index + 1"
              :held="issue.held_replies ?? ownQuery.value?.held_replies"
            />
          </li>
        </ol>
      </section>
      <OwnWords
        v-if="ownQuery.value"
        :statement="ownQuery.value"
        :link="`#/issues/${issue.number}`"
        :is-open="issue.state !== 'closed'"
        :can-withdraw="issue.list !== undefined"
      />
      <template v-else-if="!session.isLoading && !session.owner && hasPublicAddress()">
        <a class="quiet" href="#/me">{{ t(OWN.signIn) }}</a>
        <p class="small soft">{{ t(OWN.onlyOwners) }}</p>
      </template>
      <div v-if="issue.list || issue.links.length > 0" class="card lines">
        <GoRow v-if="issue.list" :label="TEXTS.toList" :href="`#/lists/${issue.list}`" />
        <template v-for="link in issue.links" :key="link.id">
          <div v-if="link.stage === 'preparing' || link.stage === 'cancelled'" class="go">
            <span class="grow">{{ t(LINK_LABELS[link.kind]) }}</span>
            <span class="soft">{{ t(STAGES[link.stage]) }}</span>
          </div>
          <GoRow v-else :label="LINK_LABELS[link.kind]" :href="linkUrl(link)">
            <span class="soft">{{ t(STAGES[link.stage]) }}</span>
          </GoRow>
        </template>
      </div>
      <template v-for="{ id, stage, entry } in issue.links" :key="id">
        <MeetingNotice v-if="entry && stage === 'ended'" :entry="entry" />
      </template>
    </template>
  </AskedPart>
</template>
