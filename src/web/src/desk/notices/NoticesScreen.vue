<script setup lang="ts">
/**
 * 公告与张贴: what is to be written or hung now, the notices that are written, and folded away those that a poll can do
 * without.
 */
import { Megaphone } from 'lucide';
import { computed } from 'vue';
import { useRouter } from 'vue-router';
import { said, type Said } from '../../audit/said.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { serviceNow } from '../../base/service.ts';
import { isReplaced } from '../../public/notices/replaced.ts';
import { nameKind } from '../../public/notices/words.ts';
import { dayNamed, moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import { isUnposted } from '../road/warnings.ts';
import { isInGroup, usePlace } from '../work.ts';
import { begin } from './begin.ts';
import DetourPanel from './DetourPanel.vue';
import { findMeetingDue } from './due.ts';
import { KINDS, timeOf, type Kind } from './kinds.ts';
import './notices.css';
import { findListDetour, REPLACED } from './outdated.ts';
import { hangBy, missingParts, missingPlaces, postedAt, T } from './words.ts';

type Notice = Schema<'Notice'>;

const { community, poll } = defineProps<{ community: string; poll: string }>();
const path = { community, poll };
const place = usePlace();
const writes = computed(() => isInGroup(place.community.value));
const router = useRouter();

const asked = ask(async () => {
  const [own, { items }, road] = await Promise.all([
    read(api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path } })),
    read(api.GET('/api/v1/communities/{community}/polls/{poll}/notices', { params: { path, query: { limit: 200 } } })),
    read(api.GET('/api/v1/communities/{community}/polls/{poll}/road', { params: { path } })),
  ]);
  // The list does not say what is missing.
  const notices = await Promise.all(
    items.map(({ id }) =>
      read(
        api.GET('/api/v1/communities/{community}/polls/{poll}/notices/{notice}', {
          params: { path: { ...path, notice: id } },
        }),
      ),
    ),
  );
  return { own, notices, warnings: road.warnings, due: findMeetingDue(own, road), detour: findListDetour(road) };
});

/** A line of the list: a notice, or one that could be written. */
interface Line {
  readonly kind: Kind | undefined;
  readonly name: Said;
  readonly notice?: Notice;
  readonly time: ReturnType<typeof timeOf>;
}
const lines = computed((): readonly Line[] => {
  if (!asked.value) return [];
  const { own, notices } = asked.value;
  const elects = own.items.some((item) => item.type === 'committee');
  const adoptsRules = own.items.some(
    (item) => item.type !== 'committee' && ['management_rules', 'rules_of_procedure'].includes(item.subject),
  );
  const known = KINDS.filter((kind) => elects || !kind.election).flatMap((kind): Line[] => {
    const line = { kind, name: nameKind(kind.kind), time: timeOf(kind, own.state) };
    const written = notices.filter((notice) => notice.kind === kind.kind);
    // A first assembly may ask for comments on its rules before they are among the questions.
    const isForAnother =
      own.convener !== 'preparatory_group' &&
      (kind.kind === 'group_formed' || (kind.kind === 'draft_rules' && !adoptsRules));
    if (written.length === 0) return own.state === 'cancelled' || isForAnother || line.time === 'later' ? [] : [line];

    const rows = written.map((notice) => ({ ...line, notice, name: nameKind(notice.kind, notice.delivery) }));
    const needsNew = own.state !== 'cancelled' && written.every((notice) => isReplaced(notice, own.candidates));
    return needsNew ? [...rows, line] : rows;
  });
  const corrections = notices
    .filter((notice) => notice.kind === 'correction')
    .map((notice): Line => ({ kind: undefined, name: T.corrects, notice, time: 'now' }));
  return [...known, ...corrections];
});

const isOnHold = (kind: string | undefined): boolean => kind === 'candidates' && asked.value?.detour !== undefined;

/** Whether it waits for somebody: a draft, a place without a photo, or a notice that is due and not written. */
function waits({ notice, kind, time }: Line): boolean {
  if (isOnHold(kind?.kind)) return false;
  if (notice && isReplaced(notice, asked.value?.own.candidates)) return false;

  const isMissed = asked.value?.warnings.some((one) => isUnposted(one) && one.notice === kind?.kind) ?? false;
  if (!notice) return isMissed || (writes.value && time === 'now' && !kind?.optional);
  if (!notice.digest) return writes.value;
  return (notice.hung?.missing.length ?? 0) > 0 && (isMissed || !isOver(notice));
}
/** Nobody hangs a notice whose time has passed. */
const isOver = ({ window, kind }: Notice): boolean =>
  kind !== 'meeting' && window !== undefined && Date.parse(`${window.until}T16:00:00Z`) < serviceNow();
const cancelled = computed(() => asked.value?.own.state === 'cancelled');
const waiting = computed(() =>
  cancelled.value
    ? []
    : [true, false].flatMap((isNow) => lines.value.filter((line) => waits(line) && (line.time === 'now') === isNow)),
);
/** The kinds that are due now. */
const round = computed(() => {
  const due = waiting.value.filter(({ time, notice }) => time === 'now' && (writes.value || notice));
  return [...new Set(due.flatMap(({ kind, notice }) => (kind && !notice?.delivery ? [kind.kind] : [])))];
});
const isRound = computed(() => round.value.length > 1);

const written = computed(() => lines.value.flatMap(({ notice, ...line }) => (notice ? [{ ...line, notice }] : [])));
/** What can be written now, though nothing waits for it. */
const spare = computed(() =>
  writes.value ? lines.value.filter((line) => !line.notice && !waits(line) && !isOnHold(line.kind?.kind)) : [],
);

function stateOf(notice: Notice): Said {
  if (isReplaced(notice, asked.value?.own.candidates)) return REPLACED.reason;
  if (notice.kind === 'candidates' && asked.value?.detour) return asked.value.detour.reason;

  if (!notice.digest) return notice.missing.length > 0 ? missingParts(notice.missing.length) : T.ready;
  const missing = notice.hung?.missing.length ?? 0;
  if (missing > 0) return missingPlaces(missing);
  const late = asked.value?.warnings.find((one) => one.code === 'periods_overlap' && one.notice === notice.kind);
  if (late) return late.words;
  const posted = postedAt(moment(notice.hung?.since ?? ''));
  return said(`✓ ${posted.zh}`, `✓ ${posted.en}`);
}
const linkOf = (notice: Notice): string => linkTo(`notices/${notice.id}`, community, poll);

const { sending, problem, send } = useForm();
const write = (kind: string): Promise<void> =>
  send(async () => {
    const made = await begin(path, { kind });
    await router.push(linkOf(made));
  });
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <FormProblem :problem="problem" />
  <AskedPart v-slot="{ value: { due, detour } }" :asked="asked">
    <section class="card">
      <h2>{{ say(T.now) }}</h2>
      <DetourPanel v-if="detour" :community="community" :poll="poll" :detour="detour" />
      <p v-else-if="waiting.length === 0">{{ cancelled ? say(T.cancelled) : `✓ ${say(T.nothing)}` }}</p>
      <template v-if="isRound">
        <p>{{ say(T.togetherNote) }}</p>
        <RouterLink class="button main" :to="linkTo(`notices/write/${round.join(',')}`, community, poll)">{{
          say(T.together)
        }}</RouterLink>
      </template>
      <ul class="list">
        <li v-for="(line, index) in waiting" :key="line.notice?.id ?? line.kind?.kind">
          <span class="tile warn minor"><AppIcon :icon="Megaphone" /></span>
          <div class="grow">
            <strong>{{ say(line.name) }}</strong>
            <p>{{ line.notice ? say(stateOf(line.notice)) : line.kind && say(line.kind.why) }}</p>
            <strong v-if="line.kind?.kind === 'meeting' && due" class="is-warn small">{{
              say(hangBy(dayNamed(due.day)))
            }}</strong>
          </div>
          <RouterLink
            v-if="line.notice"
            class="button"
            :class="{ main: index === 0 && !isRound }"
            :to="linkOf(line.notice)"
            >{{
              say(line.notice.digest ? T.hang : T.goOn)
            }}</RouterLink
          >
          <button
            v-else-if="writes"
            type="button"
            class="button"
            :class="{ main: index === 0 && !isRound }"
            :disabled="sending"
            @click="write(line.kind!.kind)"
            >{{
              say(line.time === 'past' ? T.late : T.write)
            }}</button
          >
        </li>
      </ul>
      <p v-if="!writes" class="soft">{{ say(T.onlyStaff) }}</p>
    </section>

    <section v-if="written.length > 0" class="card">
      <h2>{{ say(T.all) }}</h2>
      <div class="scroll" tabindex="0" role="region" :aria-label="say(T.all)">
        <table class="list">
          <thead>
            <tr
              ><th>{{ say(T.notice) }}</th><th>{{ say(T.state) }}</th><td></td></tr
            >
          </thead>
          <tbody>
            <tr v-for="{ notice, kind, name, time } in written" :key="notice.id">
              <td><RouterLink :to="linkOf(notice)">{{ say(name) }}</RouterLink></td>
              <td>{{ say(stateOf(notice)) }}</td>
              <td>
                <button
                  v-if="writes && kind && time !== 'later' && notice.digest && !isOnHold(kind.kind)"
                  type="button"
                  class="small-button"
                  :disabled="sending"
                  @click="write(kind.kind)"
                >
                  {{ say(T.another) }}<span class="unseen">{{ ' ' }}{{ say(name) }}</span>
                </button>
              </td>
            </tr>
          </tbody>
        </table>
      </div>
    </section>

    <FoldPart v-if="spare.length > 0" :title="say(T.spare)">
      <ul class="list">
        <li v-for="{ kind, name } in spare" :key="kind?.kind">
          <div class="grow">
            <strong>{{ say(name) }}</strong>
            <p v-if="kind">{{ say(kind.whyOptional ?? kind.why) }}</p>
          </div>
          <button v-if="kind" type="button" class="small-button" :disabled="sending" @click="write(kind.kind)">
            {{ say(T.write) }}<span class="unseen">{{ ' ' }}{{ say(name) }}</span>
          </button>
        </li>
      </ul>
    </FoldPart>
  </AskedPart>
</template>
